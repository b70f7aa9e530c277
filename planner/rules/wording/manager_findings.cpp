#include "planner/rules/wording/manager_findings.hpp"

#include <algorithm>
#include <vector>

#include "planner/rules/wording/sites.hpp"

namespace planner::rules {

const model::SurvivalGoal* survival_goal_of(const model::Cluster& cluster, std::string_view level) {
  const auto found = std::ranges::find_if(cluster.goals.survive, [&](const model::SurvivalGoal& goal) {
    return !goal.together && goal.losses.front().first == level;
  });
  return found == cluster.goals.survive.end() ? nullptr : &*found;
}

text::Severity severity_of_lost_quorum(const model::Cluster& cluster, std::string_view level) {
  const bool left_out = cluster.goals.levels_stated && survival_goal_of(cluster, level) == nullptr;
  const bool small = level == "zone" || level == "rack" || level == "node";
  return small && !left_out ? text::Severity::error : text::Severity::warning;
}

const model::FailureDomain* domain_of_all_managers(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  for (const model::Level level : {model::Level::zone, model::Level::rack, model::Level::region, model::Level::group}) {
    if (sites_of(topology, level).size() < 2) continue;
    for (const quorum::DomainQuorum& result : facts.quorum->domains) {
      const model::FailureDomain& domain = topology.domains[result.domain];
      if (domain.level == model::name_of(level) && result.managers == facts.quorum->managers) return &domain;
    }
  }
  return nullptr;
}

text::SourceRange where_of_managers(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  if (cluster.bases.empty() || topology.nodes.empty()) return cluster.where;
  const std::vector<model::NodeIndex> managers = model::managers_of(topology);
  const model::Node& first = managers.empty() ? *topology.nodes.begin() : topology.nodes[managers.front()];
  return topology.pools[first.pool].where;
}

}  // namespace planner::rules
