// Runs the stages in order: the managers of each domain, each domain, each level, all domains together, the goals.
// Ignores links.
//
// A goal names a number of domains of one or more levels. The worst such loss decides whether it is met.
#include "planner/analysis/quorum/quorum.hpp"

#include <algorithm>
#include <span>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/levels.hpp"
#include "planner/analysis/quorum/worst_loss.hpp"
#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

/// `nodes` is the level `node`, with one domain per manager. Ignores levels that the layout lacks.
GoalQuorum judge_goal(const model::SurvivalGoal& goal, std::span<const LevelDomains> levels,
                      const LevelDomains& nodes) {
  std::vector<AnyOf> choices;
  int any_nodes = 0;
  const auto managers = static_cast<int>(nodes.domains.size());
  for (const auto& [name, count] : goal.losses) {
    if (name == nodes.level) any_nodes = std::min(managers, count);
    const auto level = std::ranges::find(levels, name, &LevelDomains::level);
    if (level != levels.end()) choices.push_back({&*level, count});
  }
  std::vector<std::string_view> ids;
  for (const Domain& node : nodes.domains) ids.push_back(node.id);
  const WorstLoss worst = worst_loss(choices, any_nodes, ids);
  const int majority = majority_of(managers);
  GoalQuorum result;
  result.left = managers - worst.lost;
  result.met = result.left >= majority;
  result.proved = !result.met || managers - worst.at_most >= majority;
  result.witness = worst.ids;
  return result;
}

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

std::optional<Quorum> count_single_losses(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  const int members = static_cast<int>(model::managers_of(topology).size());
  if (cluster.control == model::Control::decentralized || members == 0) return std::nullopt;
  const std::vector<model::NodeIndex> managers = model::managers_up(topology);
  const Voters voters(static_cast<int>(managers.size()), members);
  Quorum quorum;
  quorum.managers = members;
  quorum.up = voters.up;
  quorum.majority = voters.majority;
  quorum.tolerated = std::max(0, voters.up - voters.majority);
  const std::vector<Domain> domains = domains_of(topology, managers);
  for (std::size_t i = 0; i < domains.size(); ++i) {
    const int left = quorum.up - domains[i].weight();
    quorum.domains.push_back({model::DomainIndex(i), domains[i].weight(), left, left, left >= quorum.majority});
  }
  return quorum;
}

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
