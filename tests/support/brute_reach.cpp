#include "tests/support/brute_reach.hpp"

#include <algorithm>
#include <map>

#include "planner/base/text/index.hpp"

namespace planner::test {
namespace {

const model::Place& place_at(const model::Cluster& cluster, model::PlaceIndex place) {
  return cluster.topology.places[place];
}

int size_of(const model::Cluster& cluster) { return static_cast<int>(cluster.topology.places.size()); }

/// The core regions at one end of a link, and the place that it needs in each.
std::vector<std::pair<model::PlaceIndex, model::PlaceIndex>> ends(const model::Cluster& cluster,
                                                                  model::PlaceIndex place) {
  std::vector<std::pair<model::PlaceIndex, model::PlaceIndex>> result;
  for (const model::PlaceIndex region : cluster.topology.places.indices()) {
    if (place_at(cluster, region).level != model::Level::region || place_at(cluster, region).edge) continue;
    if (lies_in(cluster, region, place))
      result.emplace_back(region, region);
    else if (lies_in(cluster, place, region))
      result.emplace_back(region, place);
  }
  return result;
}

bool alive(const model::Cluster& cluster, model::PlaceIndex place, const Down& down) {
  for (const model::PlaceIndex zone : cluster.topology.places.indices())
    if (place_at(cluster, zone).level == model::Level::zone && lies_in(cluster, zone, place) &&
        !down.zones.contains(zone))
      return true;
  return false;
}

bool is_cut(const model::Cluster& cluster, model::PlaceIndex a, model::PlaceIndex b, const Down& down) {
  for (const auto& [one, other] : down.cuts)
    if ((lies_in(cluster, a, one) && lies_in(cluster, b, other)) ||
        (lies_in(cluster, a, other) && lies_in(cluster, b, one)))
      return true;
  return false;
}

void choose(const std::vector<std::vector<Down>>& levels, const std::vector<int>& counts, std::size_t level,
            std::size_t from, int left, const Down& so_far, const std::function<void(const Down&)>& look) {
  if (level == levels.size()) return look(so_far);
  const auto next = [&] {
    choose(levels, counts, level + 1, 0, level + 1 < counts.size() ? counts[level + 1] : 0, so_far, look);
  };
  if (left == 0 || from == levels[level].size()) return next();
  for (std::size_t i = from; i < levels[level].size(); ++i) {
    Down more = so_far;
    more.nodes.insert(levels[level][i].nodes.begin(), levels[level][i].nodes.end());
    more.zones.insert(levels[level][i].zones.begin(), levels[level][i].zones.end());
    choose(levels, counts, level, i + 1, left - 1, more, look);
  }
}

}  // namespace

int half_and_one(int managers) {
  int votes = 0;
  while (2 * votes <= managers) ++votes;
  return votes;
}

bool lies_in(const model::Cluster& cluster, model::PlaceIndex inner, model::PlaceIndex outer) {
  return inner == outer ||
         (place_at(cluster, inner).parent && lies_in(cluster, *place_at(cluster, inner).parent, outer));
}

model::PlaceIndex place_named(const model::Cluster& cluster, const std::string& id) {
  for (const model::PlaceIndex place : cluster.topology.places.indices())
    if (place_at(cluster, place).id == id) return place;
  return model::PlaceIndex(-1);
}

model::PlaceIndex home_of(const model::Cluster& cluster, model::NodeIndex node) {
  const model::Node& one = cluster.topology.nodes[node];
  return cluster.topology.pools[one.pool].place;
}

model::PlaceIndex region_around(const model::Cluster& cluster, model::PlaceIndex place) {
  return place_at(cluster, place).level == model::Level::region
             ? place
             : region_around(cluster, *place_at(cluster, place).parent);
}

std::vector<model::NodeIndex> all_managers(const model::Cluster& cluster) {
  std::vector<model::NodeIndex> managers;
  for (const model::NodeIndex i : cluster.topology.nodes.indices())
    if (cluster.topology.pools[cluster.topology.nodes[i].pool].role == model::Role::manager) managers.push_back(i);
  return managers;
}

void take_place(const model::Cluster& cluster, model::PlaceIndex place, Down& down) {
  for (const model::NodeIndex i : cluster.topology.nodes.indices())
    if (lies_in(cluster, home_of(cluster, i), place)) down.nodes.insert(i);
  for (const model::PoolIndex i : cluster.topology.pools.indices())
    if (cluster.topology.pools[i].scaling && lies_in(cluster, cluster.topology.pools[i].place, place))
      down.pools.insert(i);
  for (const model::PlaceIndex zone : cluster.topology.places.indices())
    if (place_at(cluster, zone).level == model::Level::zone && !place_at(cluster, region_around(cluster, zone)).edge &&
        lies_in(cluster, zone, place))
      down.zones.insert(zone);
}

void take_domain(const model::Cluster& cluster, const model::FailureDomain& domain, Down& down) {
  if (domain.place) return take_place(cluster, *domain.place, down);
  down.nodes.insert(domain.nodes.begin(), domain.nodes.end());
  down.pools.insert(domain.pools.begin(), domain.pools.end());
  for (const model::PlaceIndex place : domain.whole_places) take_place(cluster, place, down);
}

std::vector<BruteJoin> joins_after(const model::Cluster& cluster, const Down& down) {
  std::vector<BruteJoin> joins;
  for (std::size_t link = 0; link < cluster.links.size(); ++link)
    for (const auto& [from, from_end] : ends(cluster, cluster.links[link].from))
      for (const auto& [to, to_end] : ends(cluster, cluster.links[link].to))
        if (from != to && alive(cluster, from_end, down) && alive(cluster, to_end, down) &&
            !is_cut(cluster, from_end, to_end, down))
          joins.push_back({from, to, from_end, to_end, link});
  return joins;
}

IndexedVector<model::PlaceIndex, int> region_labels(const model::Cluster& cluster, const Down& down) {
  IndexedVector<model::PlaceIndex, int> label(cluster.topology.places.size(), -1);
  for (const model::PlaceIndex place : cluster.topology.places.indices())
    if (place_at(cluster, place).level == model::Level::region && !place_at(cluster, place).edge &&
        alive(cluster, place, down))
      label[place] = cluster.links.empty() ? 0 : place.value();
  const std::vector<BruteJoin> joins = joins_after(cluster, down);
  for (int times = 0; times < size_of(cluster); ++times)
    for (const BruteJoin& join : joins) {
      int &a = label[join.from], &b = label[join.to];
      a = b = std::min(a, b);
    }
  return label;
}

int heaviest_side(const model::Cluster& cluster, const Down& down) {
  const IndexedVector<model::PlaceIndex, int> label = region_labels(cluster, down);
  std::map<int, int> count;
  int most = 0;
  for (const model::NodeIndex manager : all_managers(cluster)) {
    if (down.nodes.contains(manager)) continue;
    const model::PlaceIndex region = region_around(cluster, home_of(cluster, manager));
    most = std::max(most, ++count[label[region]]);
  }
  return most;
}

void for_each_loss(const model::Cluster& cluster, const model::SurvivalGoal& goal, const Down& before,
                   const std::function<void(const Down&)>& look) {
  std::vector<std::vector<Down>> levels;
  std::vector<int> counts;
  for (const auto& [level, count] : goal.losses) {
    std::vector<Down> choices;
    for (const model::FailureDomain& domain : cluster.topology.domains) {
      if (domain.level != level) continue;
      choices.emplace_back();
      take_domain(cluster, domain, choices.back());
    }
    for (const model::NodeIndex manager : all_managers(cluster))
      if (level == "node") choices.push_back({{manager}, {}, {}, {}});
    levels.push_back(std::move(choices));
    counts.push_back(count);
  }
  choose(levels, counts, 0, 0, counts.empty() ? 0 : counts[0], before, look);
}

bool goal_holds_after(const model::Cluster& cluster, const model::SurvivalGoal& goal, const Down& before) {
  const int majority = half_and_one(static_cast<int>(all_managers(cluster).size()));
  bool holds = true;
  for_each_loss(cluster, goal, before,
                [&](const Down& down) { holds = holds && heaviest_side(cluster, down) >= majority; });
  return holds;
}

}  // namespace planner::test
