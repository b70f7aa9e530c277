// Question: can a loss that a goal names stop the quorum by partitioning managers that are all up?
// Model: a place that is down forwards no traffic (routing.hpp). The quorum is lost if no connected side has a majority
// of all managers. A larger loss never helps, so only losses of exactly as many domains as in the goal are tried.
// Idea: try all combinations of domains of each level. Single nodes need no combinations: at most one side can have a
// majority, and the lost nodes are managers on that side.
// Example: managers 1, 1, 1 in a, b, c, linked in a star around hub, which has none. Without a, hub connects b and c: 2
// of 3. Without hub, there are three sides with one manager each: the quorum is lost, though all managers are up.
// Cost: combinations times links, up to a limit of steps. Source: our own.
#include "planner/analysis/links/parting_loss.hpp"

#include <algorithm>

#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

/// A relevant domain: it has managers that are up, or may contain places that forward traffic.
struct Choice {
  std::string_view id;
  std::span<const int> managers;
  std::vector<int> parts;
};

struct LossSearch {
  Sides sides;
  std::vector<std::vector<Choice>> levels;  // one for each level of the goal, except `node`
  std::vector<int> counts;
  int nodes = 0;  // single nodes lost in addition
  int majority = 0;
  std::int64_t steps = 0;
  std::int64_t cost = 0;  // steps of one check
  std::vector<bool> up;
  Outage loss;
  std::vector<int> manager_losses;  // by manager: number of chosen domains that contain it, and 1 if it was down
  std::vector<const Choice*> chosen;
  PartingSearch result;

  void choose(std::size_t level, std::size_t from, int left);
  void take(const Choice& choice, int by);
  int largest_after();
  void look();
};

void LossSearch::take(const Choice& choice, int by) {
  loss.lose_parts(choice.parts, by);
  for (const int manager : choice.managers) up[at(manager)] = (manager_losses[at(manager)] += by) == 0;
  if (by > 0)
    chosen.push_back(&choice);
  else
    chosen.pop_back();
}

/// Managers on the largest side after losing `nodes` more, in the worst case.
int LossSearch::largest_after() {
  const std::vector<int>& on_side = sides.managers(loss, up);
  int level = std::ranges::max(on_side);
  if (nodes == 0) return level;
  std::int64_t left = nodes;
  for (; level > 0; --level) {
    left -= std::ranges::count_if(on_side, [&](int count) { return count >= level; });
    if (left < 0) break;
  }
  return level;
}

void LossSearch::look() {
  steps -= cost;
  const int left = largest_after();
  if (left >= majority || (result.loss && result.loss->left <= left)) return;
  PartingLoss found{{}, left, static_cast<int>(std::ranges::count(up, true))};
  for (const Choice* choice : chosen) found.ids.emplace_back(choice->id);
  result.loss = std::move(found);
}

void LossSearch::choose(std::size_t level, std::size_t from, int left) {
  if (steps < 0) return;
  if (level == levels.size()) return look();
  if (left == 0 || from == levels[level].size())
    return choose(level + 1, 0, level + 1 < counts.size() ? counts[level + 1] : 0);
  // A last choice changes nothing if it touches no manager and no way between them.
  const bool last = left == 1 && level + 1 == levels.size() && largest_after() >= majority;
  const std::vector<bool> needed = last ? sides.needed_parts(loss) : std::vector<bool>();
  for (std::size_t i = from; i < levels[level].size() && steps >= 0; ++i) {
    if (last && levels[level][i].managers.empty() &&
        std::ranges::none_of(levels[level][i].parts, [&](int part) { return needed[at(part)]; })) {
      steps -= cost;
      continue;
    }
    take(levels[level][i], 1);
    choose(level, i + 1, left - 1);
    take(levels[level][i], -1);
  }
}

std::vector<Choice> choices_of(const model::Cluster& cluster, const SiteMap& map,
                               std::span<const quorum::Domain> domains, std::string_view level) {
  std::vector<Choice> choices;
  for (std::size_t i = 0; i < domains.size(); ++i) {
    const model::FailureDomain& domain = cluster.topology.domains[model::DomainIndex(i)];
    if (domain.level != level) continue;
    std::vector<int> parts = parts_down(map, cluster.topology, domain);
    if (!parts.empty() || !domains[i].managers.empty())
      choices.push_back({domains[i].id, domains[i].managers, std::move(parts)});
  }
  return choices;
}

}  // namespace

StateBefore all_up(const SiteMap& map) {
  return {std::vector<bool>(map.routing.part_of_manager.size(), true),
          std::vector<bool>(map.part_places.size(), false)};
}

PartingSearch find_parting_loss(const model::Cluster& cluster, const SiteMap& map,
                                std::span<const quorum::Domain> domains, const model::SurvivalGoal& goal,
                                const StateBefore& before, std::int64_t steps) {
  const int majority = quorum::majority_of(static_cast<int>(before.up.size()));
  LossSearch search{
      Sides(map.routing), {}, {}, 0, majority, steps, 0, before.up, Outage(map, before.down_parts), {}, {}, {}};
  for (const auto& [level, count] : goal.losses) {
    if (level == model::name_of(model::Level::node)) {
      search.nodes = count;
      continue;
    }
    search.levels.push_back(choices_of(cluster, map, domains, level));
    search.counts.push_back(std::min(count, static_cast<int>(search.levels.back().size())));
  }
  for (const bool up : before.up) search.manager_losses.push_back(up ? 0 : 1);
  search.cost = static_cast<std::int64_t>(map.part_places.size() + map.site_places.size() + before.up.size());
  for (const RoutingLink& link : map.routing.links) search.cost += static_cast<std::int64_t>(link.joins.size());
  search.choose(0, 0, search.counts.empty() ? 0 : search.counts[0]);
  search.result.complete = search.steps >= 0;
  return std::move(search.result);
}

}  // namespace planner::links
