// The traffic between managers, and the heartbeats of the nodes.
#include <fmt/format.h>

#include <cmath>

#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/analysis/failure/failover.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/docker/timing.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::healthy_nodes_marked_down {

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

}  // namespace planner::rules::healthy_nodes_marked_down

namespace planner::rules::heartbeat_tight {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.latency.latency) return {};
  const links::Latency& latency = *facts.latency.latency;
  const model::Network& network = facts.cluster.network;
  const double heartbeat = docker::heartbeat_of(facts.cluster);
  if (latency.longest_rtt_ms * network.heartbeat_rtts <= heartbeat * 1000) return {};
  const double enough = std::ceil(latency.longest_rtt_ms * network.heartbeat_rtts / 1000);
  const auto id = [&](model::PlaceIndex place) { return facts.cluster.topology.places[place].id; };
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("the round trip between {} and {} takes {}{}, so fewer than {:g} round trips fit "
                                   "into a heartbeat of {:g} s",
                                   id(latency.longest_from), id(latency.longest_to),
                                   text::milliseconds(latency.longest_rtt_ms), latency.estimated ? " (estimated)" : "",
                                   network.heartbeat_rtts, heartbeat),
                       "Swarm may mark a live node down and start its tasks elsewhere"},
           .where = network.dispatcher_heartbeat ? network.dispatcher_heartbeat->where : facts.cluster.where,
           .place = id(latency.longest_to),
           .help = fmt::format("set network.dispatcher_heartbeat = \"{:.0f}s\" or more; Swarm then notices a dead node "
                               "after up to {:.0f} s. network.heartbeat_rtts changes the threshold",
                               enough, failure::failover_times(enough).down_leader_outside.most)}};
}

}  // namespace planner::rules::heartbeat_tight

namespace planner::rules::manager_too_far {
namespace {

/// Every leader has a majority nearby, but only while all managers are up.
std::optional<text::Finding> far_after_loss(const Facts& facts) {
  const std::optional<links::SlowLeader>& slow = facts.latency.latency->worst_after_loss;
  if (!slow || slow->commit_ms < docker::kFullQueueRttMs) return std::nullopt;
  const model::Place& place = facts.cluster.topology.places[slow->place];
  return text::Finding{
      .severity = text::Severity::warning,
      .message = {fmt::format("without {} the round trip from {} to a majority of the managers takes {}",
                              text::domain_name(slow->lost), place.id, text::milliseconds(slow->commit_ms)),
                  "the quorum is kept, but changes in a row pile up until they time out"},
      .where = place.where,
      .place = place.id,
      .help = fmt::format("keep all managers within {} of each other", text::milliseconds(docker::kHarmlessRttMs))};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.latency.latency) return findings;
  for (const links::Leader& leader : facts.latency.latency->leaders) {
    if (leader.commit_ms < docker::kFullQueueRttMs) continue;
    const model::Place& place = facts.cluster.topology.places[leader.place];
    findings.push_back({.severity = text::Severity::warning,
                        .message = {fmt::format("the round trip from {} to a majority of the managers takes {}",
                                                place.id, text::milliseconds(leader.commit_ms)),
                                    "with the leader there, changes in a row pile up until they time out"},
                        .where = place.where,
                        .place = place.id,
                        .help = fmt::format("keep managers within {} of each other, and run only workers in {}",
                                            text::milliseconds(docker::kHarmlessRttMs), place.id)});
  }
  if (findings.empty())
    if (std::optional<text::Finding> later = far_after_loss(facts)) findings.push_back(std::move(*later));
  return findings;
}

}  // namespace planner::rules::manager_too_far

namespace planner::rules::manager_without_address {
namespace {

constexpr std::size_t kNamedAtMost = 4;

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.network.wireguard_port) return {};  // tunnel-without-address
  std::vector<std::string> missing;
  text::SourceRange where;
  std::size_t known = 0;
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    if (pool.role != model::Role::manager) continue;
    if (!node.address.empty()) {
      ++known;
      continue;
    }
    if (missing.empty()) where = pool.where;
    missing.push_back(node.id);
  }
  if (missing.empty() || known <= missing.size()) return {};
  const bool one = missing.size() == 1;
  return {
      {.severity = text::Severity::info,
       .message = {fmt::format("{} {} no address, though other managers do", text::folded(missing, kNamedAtMost),
                               one ? "has" : "have"),
                   fmt::format("the commands of the runbook name {} host {}, which ssh must know, and bootstrap.sh "
                               "needs a file with {}",
                               one ? "its" : "their", one ? "name" : "names", one ? "the address" : "the addresses")},
       .where = where,
       .place = missing.front(),
       .help = "give each manager its `address`"}};
}

}  // namespace planner::rules::manager_without_address
