// Members of the Raft group of a running Swarm that cannot vote.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::manager_down {
namespace {

std::string consequence(const quorum::Quorum& now) {
  if (now.up < now.majority) return "the Swarm has no quorum: nothing can be deployed, scaled or restarted";
  if (now.tolerated == 0) return "one more and nothing can be deployed, scaled or restarted";
  return fmt::format("{} more may fail", now.tolerated);
}

/// The last resort without a quorum. No manager can take over an autolocked Swarm.
std::string take_over(const model::Cluster& cluster, bool one_down) {
  const std::vector<model::NodeIndex> up = model::managers_up(cluster.topology);
  if (cluster.autolock || up.empty())
    return "restore a backup or make a new Swarm, as RUNBOOK.md of a plan describes";
  const model::Node& survivor = cluster.topology.nodes[up.front()];
  return fmt::format("switch {} off, then run on {} and on no other manager: {}", one_down ? "it" : "them", survivor.id,
                     docker::force_command(survivor.address));
}

/// A manager cannot be demoted without a quorum.
std::string cure(const model::Cluster& cluster, const quorum::Quorum& now, const std::vector<std::string>& down) {
  const int need = now.majority - now.up;
  if (need > static_cast<int>(down.size())) return "too few managers can come back: swarmplan explain quorum-lost";
  if (need > 0)
    return fmt::format("{}, or repair the network; only {}: {}", start_words(need, down),
                       never_return_words(need, down), take_over(cluster, down.size() == 1));
  return fmt::format(
      "start {1} or repair the network; if {0} is lost permanently: docker node demote {0} && docker node rm --force "
      "{0}{2}",
      down.front(), down.size() == 1 ? "it" : "them",
      now.managers % 2 == 0 && now.managers > 2 && down.size() == 1
          ? ""
          : ". Then choose a worker that runs neither a database nor the only replica of a service, "
            "restart Docker there, and promote it");
}

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.now) return {};
  const quorum::Quorum& now = *facts.now;
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> names = managers_to_start(facts);
  if (names.empty()) return {};  // manager-replaced reports the others
  const auto first = std::ranges::find(topology.nodes, names.front(), &model::Node::id);
  const text::SourceRange where = topology.pools[first->pool].where;
  const std::string running = still_running_words(facts);
  return {{.severity = now.tolerated == 0 ? text::Severity::error : text::Severity::warning,
           .message = {fmt::format("{} {} down", text::enumerate(names), names.size() == 1 ? "is" : "are"),
                       fmt::format("{} of {} managers {} up and {} are needed, so {}", now.up, now.managers,
                                   now.up == 1 ? "is" : "are", now.majority, consequence(now))},
           .where = where,
           .place = names.front(),
           .help = cure(facts.cluster, now, names) + (facts.dump ? certificate_words(*facts.dump) : "") +
                   (running.empty() ? "" : ". " + running)}};
}

}  // namespace

extern const RulePage page;  // manager_down.md

extern const Rule rule{
    .name = "manager-down",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_down
