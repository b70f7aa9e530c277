// Counts managers first. Then checks each domain, level and goal that passed the count again, with links.
#include "planner/analysis/links/analyse_quorum.hpp"

#include <algorithm>
#include <span>

#include "planner/analysis/links/parting_loss.hpp"
#include "planner/analysis/links/sides_after.hpp"
#include "planner/analysis/quorum/domains.hpp"

namespace planner::links {
namespace {

/// Losses that leave enough managers, but on sides that cannot reach each other.
struct Parting {
  const model::Cluster& cluster;
  const SiteMap& map;
  std::span<const quorum::Domain> domains;
  int majority;

  void judge_domains(quorum::Quorum& quorum) const {
    const SidesAfter after = largest_sides(cluster, map, domains);
    for (std::size_t i = 0; i < quorum.domains.size(); ++i)
      quorum.domains[model::DomainIndex(i)].side = after.largest[i];
    quorum.parting_proved = after.complete;
  }
  /// already checked, unless the limit was reached
  bool one_parts(const quorum::Quorum& quorum, const quorum::LevelQuorum& level) const {
    return std::ranges::any_of(quorum.domains, [&](const quorum::DomainQuorum& entry) {
      return entry.parts(majority) && cluster.topology.domains[entry.domain].level == level.level;
    });
  }
  void judge_level(const quorum::Quorum& quorum, quorum::LevelQuorum& level) const {
    for (int lost = 1; lost <= level.survives; ++lost) {
      if (lost == 1 && quorum.parting_proved) {
        if (!one_parts(quorum, level)) continue;
        level.parted_from = 1;
        level.survives = 0;
        return;
      }
      const model::SurvivalGoal goal{{{level.level, lost}}, false, {}};
      const PartingSearch search = find_parting_loss(cluster, map, domains, goal, all_up(map));
      if (!search.loss && search.complete) continue;
      if (search.loss) level.parted_from = lost;
      level.survives_proved = search.loss.has_value();
      level.survives = lost - 1;
      return;
    }
  }
  void judge_goal(const model::SurvivalGoal& goal, quorum::GoalQuorum& result) const {
    if (!result.met) return;
    const PartingSearch search = find_parting_loss(cluster, map, domains, goal, all_up(map));
    result.proved = result.proved && search.complete;
    if (!search.loss) return;
    result = {false, search.loss->ids, search.loss->left, true, true};
  }
};

void part(const model::Cluster& cluster, std::span<const model::NodeIndex> managers,
          std::span<const quorum::Domain> domains, quorum::Quorum& quorum) {
  const SiteMap map = map_sites(cluster, managers);
  const Parting parting{cluster, map, domains, quorum.majority};
  parting.judge_domains(quorum);
  for (quorum::LevelQuorum& level : quorum.levels)
    if (level.level != model::name_of(model::Level::node)) parting.judge_level(quorum, level);
  for (std::size_t i = 0; i < quorum.goals.size(); ++i) parting.judge_goal(cluster.goals.survive[i], quorum.goals[i]);
}

}  // namespace

std::optional<quorum::Quorum> analyse_quorum(const model::Cluster& cluster, std::optional<int> within) {
  std::optional<quorum::Quorum> quorum = quorum::count_quorum(cluster, within);
  if (!quorum || cluster.links.empty()) return quorum;
  const std::vector<model::NodeIndex> managers = model::managers_of(cluster.topology);
  part(cluster, managers, quorum::domains_of(cluster.topology, managers), *quorum);
  return quorum;
}

}  // namespace planner::links
