// Question: what is the largest set of domains of one level that may be stopped together?
// Model: while the set is stopped, the quorum is kept, and the Swarm still survives every loss that a survival goal
// names. If a set may be stopped, so may each of its subsets.
//
// Idea: managers that lie in the same domains are interchangeable, so a set is described by its number of members of
// each kind. A greedy search gives a first set: it adds one domain at a time, always from the place with most managers
// up. An upper bound comes from averaging: let a goal allow the loss of any k of D disjoint domains that hold all n
// managers, and let t managers be tolerated. If s managers are stopped, then for each choice of k domains s plus the
// managers still up in them must be at most t. The mean over all choices is s + (n − s) · k / D, which is then at most
// t too, so s ≤ (t − n k / D) / (1 − k / D). If the first set reaches the bound, it is the largest. Otherwise all sets
// are tried, largest first, except those that cannot beat the best.
//
// Example: nine managers, three in each of three regions, t = 4, no goal: four may be stopped. If the goal is to
// survive any one region, s ≤ (4 − 3) / (2 / 3) = 1.5, so one.
//
// Cost: exponential in the number of kinds at worst, so the search counts its steps.
// Source: own.
#include "planner/analysis/stops/stop_search.hpp"

#include <algorithm>

#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/quorum/worst_loss.hpp"
#include "planner/base/text/index.hpp"

namespace planner::stops {

links::StateBefore StopSearch::state() const {
  links::StateBefore now = before;
  for (std::size_t kind = 0; kind < kinds.size(); ++kind)
    for (int i = 0; i < taken[kind]; ++i) {
      for (const int manager : kinds[kind].members[at(i)].managers) now.up[at(manager)] = false;
      for (const int part : kinds[kind].members[at(i)].parts) now.down_parts[at(part)] = true;
    }
  return now;
}

capacity::Stopped StopSearch::stopped() const {
  capacity::Stopped now = candidates->before();
  for (std::size_t kind = 0; kind < kinds.size(); ++kind)
    for (int i = 0; i < taken[kind]; ++i) {
      for (const model::NodeIndex node : kinds[kind].members[at(i)].nodes) now.nodes[node] = true;
      for (const model::PoolIndex pool : kinds[kind].members[at(i)].pools) now.pools[pool] = true;
      for (const model::PlaceIndex place : kinds[kind].members[at(i)].places) now.places.push_back(place);
    }
  return now;
}

/// Without links only the number of lost managers matters: finds the worst loss among those that are up.
bool StopSearch::goal_holds(const model::SurvivalGoal& goal, const links::StateBefore& now) const {
  if (!cluster.links.empty()) {
    const links::PartingSearch search = links::find_parting_loss(cluster, map, domains, goal, now);
    return search.complete && !search.loss;
  }
  std::vector<quorum::Domain> up = domains;
  for (quorum::Domain& domain : up) std::erase_if(domain.managers, [&](int manager) { return !now.up[at(manager)]; });
  const std::vector<quorum::LevelDomains> levels =
      quorum::by_level(cluster.topology, up, static_cast<int>(managers.size()));
  std::vector<quorum::AnyOf> choices;
  int nodes = 0;
  for (const auto& [name, count] : goal.losses) {
    if (name == model::name_of(model::Level::node)) nodes = count;
    const auto level = std::ranges::find(levels, name, &quorum::LevelDomains::level);
    if (level != levels.end()) choices.push_back({&*level, count});
  }
  const auto left = static_cast<int>(std::ranges::count(now.up, true));
  nodes = std::min(nodes, left);
  const std::vector<std::string_view> unnamed(managers.size());
  // Single nodes count only if they are up and outside the lost domains.
  const int lost = quorum::worst_loss(choices, 0, unnamed).at_most;
  return left - lost - std::min(nodes, left - lost) >= majority();
}

bool StopSearch::quorum_holds(const links::StateBefore& now) const {
  if (static_cast<int>(std::ranges::count(now.up, true)) < majority()) return false;
  return cluster.links.empty() ||
         links::Sides(map.routing).heaviest(links::Outage(map, now.down_parts), now.up) >= majority();
}

bool StopSearch::holds() const {
  const links::StateBefore now = state();
  if (!quorum_holds(now)) return false;
  if (goals && !std::ranges::all_of(counted, [&](const auto* goal) { return goal_holds(*goal, now); })) return false;
  return candidates == nullptr || candidates->may_stop(stopped(), goals);
}

namespace {

int stopped(const StopSearch& plan) {
  int count = 0;
  for (const int taken : plan.taken) count += taken;
  return count;
}

/// Returns the upper bound on stopped managers that the averaging argument above gives.
int manager_budget(const StopSearch& plan) {
  const auto up = static_cast<int>(std::ranges::count(plan.before.up, true));
  int budget = up - plan.majority();
  if (!plan.goals) return budget;
  const std::vector<quorum::LevelDomains> levels =
      quorum::by_level(plan.cluster.topology, plan.domains, static_cast<int>(plan.managers.size()));
  for (const model::SurvivalGoal* counted : plan.counted) {
    const model::SurvivalGoal& goal = *counted;
    const auto level = std::ranges::find(levels, goal.losses.front().first, &quorum::LevelDomains::level);
    if (goal.losses.size() != 1 || level == levels.end() || !level->disjoint) continue;
    int inside = 0;
    for (const quorum::Domain& domain : level->domains) inside += domain.weight();
    const int k = goal.losses.front().second, d = static_cast<int>(level->domains.size());
    if (inside != static_cast<int>(plan.managers.size()) || k >= d) continue;
    const int fewer = d * (up - plan.majority()) - k * up;  // d times the numerator; managers already down reduce t
    budget = std::min(budget, fewer < 0 ? -1 : fewer / (d - k));
  }
  return budget;
}

/// Upper bound on the domains of kinds `from` and later that can still be stopped: counts managers only, none twice.
int most_more(const StopSearch& plan, std::size_t from, int budget, bool overlapping) {
  std::vector<int> weights;
  for (std::size_t kind = from; kind < plan.kinds.size(); ++kind)
    for (const Stoppable& member : plan.kinds[kind].members)
      weights.push_back(overlapping ? 0 : static_cast<int>(member.managers.size()));
  std::ranges::sort(weights);
  int more = 0;
  for (const int weight : weights) {
    budget -= weight;
    if (budget < 0) break;
    ++more;
  }
  return more;
}

void keep_best(StopSearch& plan) {
  if (stopped(plan) <= plan.best) return;
  plan.best = stopped(plan);
  plan.best_taken = plan.taken;
}

/// For each manager, the most managers that are up in one of its domains, apart from those that have all.
std::vector<int> crowds(const StopSearch& plan) {
  const links::StateBefore now = plan.state();
  std::vector<int> most(plan.managers.size(), 0);
  for (const quorum::Domain& domain : plan.domains) {
    if (domain.managers.size() >= plan.managers.size()) continue;
    int up = 0;
    for (const int manager : domain.managers) up += now.up[at(manager)] ? 1 : 0;
    for (const int manager : domain.managers) most[at(manager)] = std::max(most[at(manager)], up);
  }
  return most;
}

void take_one_by_one(StopSearch& plan, bool lightest_first) {
  plan.taken.assign(plan.kinds.size(), 0);
  for (bool more = true; more;) {
    more = false;
    const std::vector<int> crowd = crowds(plan);
    std::vector<std::pair<std::pair<int, int>, std::size_t>> order;
    for (std::size_t kind = 0; kind < plan.kinds.size(); ++kind) {
      if (plan.taken[kind] == static_cast<int>(plan.kinds[kind].members.size())) continue;
      const auto weight = static_cast<int>(plan.kinds[kind].members.front().managers.size());
      const int full = weight == 0 ? 0 : -crowd[at(plan.kinds[kind].members.front().managers.front())];
      order.emplace_back(lightest_first ? std::pair(weight, full) : std::pair(full, weight), kind);
    }
    std::ranges::sort(order);
    for (const auto& [rank, kind] : order) {
      if (--plan.steps < 0) break;
      ++plan.taken[kind];
      more = plan.holds();
      if (more) break;
      --plan.taken[kind];
    }
  }
  keep_best(plan);
}

void try_all(StopSearch& plan, std::size_t kind, int budget, bool overlapping) {
  if (kind == plan.kinds.size()) return keep_best(plan);
  if (stopped(plan) + most_more(plan, kind, budget, overlapping) <= plan.best) return;
  const auto members = static_cast<int>(plan.kinds[kind].members.size());
  const auto weight = static_cast<int>(plan.kinds[kind].members.front().managers.size());
  for (int count = members; count >= 0 && plan.steps >= 0; --count) {
    plan.taken[kind] = count;
    if (!overlapping && count * weight > budget) continue;
    if (count > 0 && (--plan.steps < 0 || !plan.holds())) continue;
    try_all(plan, kind + 1, overlapping ? budget : budget - count * weight, overlapping);
  }
  plan.taken[kind] = 0;
}

}  // namespace

LargestStop find_largest(StopSearch plan, bool goals, bool overlapping) {
  plan.goals = goals;
  plan.taken.assign(plan.kinds.size(), 0);
  const int budget = manager_budget(plan);
  if (budget < 0 || !plan.holds()) return {0, {}, 0, 0};
  const int bound = most_more(plan, 0, budget, overlapping);
  take_one_by_one(plan, false);
  if (plan.best < bound) take_one_by_one(plan, true);
  plan.taken.assign(plan.kinds.size(), 0);
  if (plan.best < bound) try_all(plan, 0, budget, overlapping);
  LargestStop result{plan.best + plan.free, {}, plan.free, 0};
  for (std::size_t kind = 0; kind < plan.best_taken.size(); ++kind)
    for (int i = 0; i < plan.best_taken[kind]; ++i) {
      const Stoppable& member = plan.kinds[kind].members[at(i)];
      const bool bears = !member.managers.empty() || !member.parts.empty();
      (bears ? result.set : result.others).push_back(member.id);
      if (!bears) ++result.without_managers;
    }
  std::ranges::sort(result.set);
  const bool proved = plan.steps >= 0 && (plan.candidates == nullptr || !plan.candidates->is_undecided());
  result.at_most = proved ? result.largest : bound + plan.free;
  return result;
}

}  // namespace planner::stops
