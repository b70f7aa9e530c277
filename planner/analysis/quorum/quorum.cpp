// Runs the stages in order: the managers of each domain, each domain, each level, all domains together, the goals.
// Ignores links.
#include "planner/analysis/quorum/quorum.hpp"

#include <algorithm>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/goals.hpp"
#include "planner/analysis/quorum/levels.hpp"
#include "planner/analysis/quorum/single_losses.hpp"
#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

// Returns the level `node`: every node is a domain, and managers have weight 1.
LevelDomains node_level(const model::Topology& topology, const std::vector<model::NodeIndex>& managers) {
  LevelDomains nodes{model::name_of(model::Level::node), static_cast<int>(topology.nodes.size()), {}, true};
  for (std::size_t i = 0; i < managers.size(); ++i)
    nodes.domains.push_back({topology.nodes[managers[i]].id, {static_cast<int>(i)}});
  return nodes;
}

// The quorum is lost already: the loss of nothing is fatal.
LevelQuorum without_majority(std::string_view level, int domains) {
  LevelQuorum result;
  result.level = level;
  result.domains = domains;
  result.cut_sets.smallest = 0;
  result.cut_sets.count.decimal = "1";
  result.cut_sets.sets.emplace_back();
  return result;
}

}  // namespace

std::optional<Quorum> count_quorum(const model::Cluster& cluster, std::optional<int> within) {
  std::optional<Quorum> counted = count_single_losses(cluster);
  if (!counted) return std::nullopt;
  Quorum& quorum = *counted;
  const model::Topology& topology = cluster.topology;
  const std::vector<model::NodeIndex> managers = model::managers_up(topology);
  const Voters voters(quorum.up, quorum.managers);
  const std::vector<Domain> domains = domains_of(topology, managers);
  const std::vector<LevelDomains> levels = by_level(topology, domains, quorum.up);
  const LevelDomains nodes = node_level(topology, managers);
  if (voters.fatal() < 1) {
    for (const LevelDomains& level : levels) quorum.levels.push_back(without_majority(level.level, level.total));
    quorum.levels.push_back(without_majority(nodes.level, nodes.total));
    quorum.mixed = quorum.levels.back().cut_sets;
    return counted;
  }
  for (const LevelDomains& level : levels) quorum.levels.push_back(judge_level(level, voters, {}, within));
  quorum.levels.push_back(judge_level(nodes, voters, {}, within));
  quorum.mixed = judge_mixed(domains, voters, {}, within);
  for (const model::SurvivalGoal& goal : cluster.goals.survive) quorum.goals.push_back(judge_goal(goal, levels, nodes));
  return counted;
}

const LevelQuorum* find_level(const Quorum& quorum, std::string_view level) {
  const auto found = std::ranges::find(quorum.levels, level, &LevelQuorum::level);
  return found == quorum.levels.end() ? nullptr : &*found;
}

}  // namespace planner::quorum
