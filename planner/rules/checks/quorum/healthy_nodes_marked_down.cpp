// Reports a heartbeat that is too short for nodes to find another manager when one domain takes several managers down.
#include <fmt/format.h>

#include <cmath>

#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/analysis/failure/failover.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::healthy_nodes_marked_down {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const std::optional<application::HeartbeatRisk> risk = application::find_heartbeat_risk(cluster, facts.application);
  if (!risk) return {};
  const std::string domain = risk->domain ? cluster.topology.domains[*risk->domain].id : "";
  const std::optional<model::StatedTime>& stated = cluster.network.dispatcher_heartbeat;
  return {{.severity = risk->endangers_goal ? text::Severity::warning : text::Severity::info,
           .message = {fmt::format("{} takes {} managers at once",
                                   domain.empty() ? "a loss that a goal names" : "losing " + text::domain_name(domain),
                                   risk->managers),
                       fmt::format("with {} heartbeat of {:g} s, healthy nodes may find no other manager in time, and "
                                   "Swarm marks them Down and restarts their tasks",
                                   stated ? "a" : "the default", docker::heartbeat_of(cluster))},
           .where = stated && !cluster.live ? stated->where : risk->where,
           .place = domain,
           .help = fmt::format("{}; Swarm then notices a dead worker after up to {:.0f} s",
                               application::heartbeat_fix(cluster, *risk),
                               std::ceil(failure::failover_times(risk->needed_s).down_leader_outside.most))}};
}

}  // namespace

extern const RulePage page;  // healthy_nodes_marked_down.md

extern const Rule rule{
    .name = "healthy-nodes-marked-down",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .judged = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::healthy_nodes_marked_down
