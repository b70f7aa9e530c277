// Nodes of a place are consecutive, so a domain is a few runs of spots, and counting in it is a binary search.
#include "planner/analysis/application/spots.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/analysis/quorum/unplaced_managers.hpp"

namespace planner::application {
namespace {

using Domains = std::vector<model::DomainIndex>;

/// The domains that take a place or an autoscaled pool with them.
struct Takers {
  IndexedVector<model::PlaceIndex, Domains> of_place, declared_of_place;
  IndexedVector<model::PoolIndex, Domains> of_pool;
};

Takers find_takers(const model::Topology& topology) {
  Takers takers;
  takers.of_place.resize(topology.places.size());
  takers.declared_of_place.resize(topology.places.size());
  takers.of_pool.resize(topology.pools.size());
  for (const model::DomainIndex index : topology.domains.indices()) {
    const model::FailureDomain& domain = topology.domains[index];
    if (domain.place) takers.of_place[*domain.place].push_back(index);
    for (const model::PlaceIndex place : domain.whole_places) takers.declared_of_place[place].push_back(index);
    for (const model::PoolIndex pool : domain.pools) takers.of_pool[pool].push_back(index);
  }
  return takers;
}

void add_all(Domains& to, const Domains& more) { to.insert(to.end(), more.begin(), more.end()); }

void find_unplaced(const model::Cluster& cluster, Application& application) {
  std::map<model::Level, std::shared_ptr<SpotRuns>> by_level;
  for (const model::Place& place : cluster.topology.places) {
    const auto [found, fresh] = by_level.try_emplace(place.level, std::make_shared<SpotRuns>());
    if (fresh)
      for (const model::NodeIndex node : cluster.topology.nodes.indices())
        if (quorum::is_unplaced(cluster, node, model::name_of(place.level))) append(*found->second, spot_of(node));
    application.maybe_in.push_back(found->second);
  }
  if (std::ranges::all_of(by_level, [](const auto& each) { return each.second->empty(); }))
    application.maybe_in.clear();
}

}  // namespace

void add_machines(const model::Topology& topology, Application& application) {
  for (const model::NodeIndex node : topology.nodes.indices()) {
    const model::PoolIndex pool = topology.nodes[node].pool;
    application.spots.push_back({node, pool, topology.pools[pool].place, true, topology.pools[pool].down});
  }
  for (const model::PoolIndex index : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[index];
    for (int i = 0; pool.scaling && i < std::max(1, pool.scaling->min); ++i)
      application.spots.push_back({std::nullopt, index, pool.place, pool.scaling->min > 0});
  }
}

SpotIndex add_spot(model::PlaceIndex place, bool machine, Application& application) {
  return application.spots.push_back({std::nullopt, std::nullopt, place, machine});
}

std::vector<model::PlaceIndex> zones_in(const model::Topology& topology, model::PlaceIndex place) {
  const model::Place& here = topology.places[place];
  if (here.level >= model::Level::zone || here.children.empty()) return {place};
  std::vector<model::PlaceIndex> zones;
  for (const model::PlaceIndex child : here.children)
    for (const model::PlaceIndex zone : zones_in(topology, child)) zones.push_back(zone);
  return zones;
}

void index_domains(const model::Cluster& cluster, Application& application) {
  const model::Topology& topology = cluster.topology;
  for (const model::FailureDomain& domain : topology.domains)
    application.places_of.push_back(domain.place ? std::vector{*domain.place} : domain.whole_places);
  if (cluster.live) find_unplaced(cluster, application);
  const Takers takers = find_takers(topology);
  application.domains_of.resize(application.spots.size());
  application.in_domain.resize(topology.domains.size());
  for (const model::DomainIndex domain : topology.domains.indices())
    for (const model::NodeIndex node : topology.domains[domain].nodes)
      application.domains_of[spot_of(node)].push_back(domain);
  for (const SpotIndex index : application.spots.indices()) {
    const Spot& spot = application.spots[index];
    Domains& domains = application.domains_of[index];
    if (spot.pool && !spot.node) add_all(domains, takers.of_pool[*spot.pool]);
    for (std::optional<model::PlaceIndex> place = spot.place; place; place = topology.places[*place].parent) {
      add_all(domains, takers.of_place[*place]);
      if (!spot.pool) add_all(domains, takers.declared_of_place[*place]);
    }
    std::ranges::sort(domains);
    domains.erase(std::unique(domains.begin(), domains.end()), domains.end());
    for (const model::DomainIndex domain : domains) append(application.in_domain[domain], index);
  }
}

void append(SpotRuns& runs, SpotIndex spot) {
  if (runs.empty() || runs.back().end != spot) runs.push_back({spot, spot});
  ++runs.back().end;
}

SpotRuns united(const SpotRuns& a, const SpotRuns& b) {
  if (a.empty() || b.empty()) return a.empty() ? b : a;
  SpotRuns all(a.size() + b.size()), runs;
  std::ranges::merge(a, b, all.begin(), {}, &SpotRun::first, &SpotRun::first);
  for (const SpotRun& run : all) {
    if (runs.empty() || runs.back().end < run.first) runs.push_back(run);
    runs.back().end = std::max(runs.back().end, run.end);
  }
  return runs;
}

bool contains(const SpotRuns& runs, SpotIndex spot) {
  const auto run = std::ranges::upper_bound(runs, spot, {}, &SpotRun::end);
  return run != runs.end() && run->first <= spot;
}

int count_in(std::span<const SpotIndex> spots, const SpotRuns& runs) {
  std::ptrdiff_t count = 0;
  if (spots.size() < runs.size()) {
    count = std::ranges::count_if(spots, [&](SpotIndex spot) { return contains(runs, spot); });
  } else {
    for (const SpotRun& run : runs)
      count += std::lower_bound(spots.begin(), spots.end(), run.end) -
               std::lower_bound(spots.begin(), spots.end(), run.first);
  }
  return static_cast<int>(count);
}

int LostSpots::lost_of(SetIndex set) const {
  constexpr std::size_t kQuicklyCounted = 4;
  const std::vector<SpotIndex>& spots = application_.sets[set];
  if (std::min(spots.size(), runs_.size()) <= kQuicklyCounted) return count_in(spots, runs_);
  const auto [found, fresh] = known_.try_emplace(set);
  if (fresh) found->second = count_in(spots, runs_);
  return found->second;
}

IndexedVector<model::DomainIndex, int> most_in_domains(const Application& application, const Part& part) {
  IndexedVector<model::DomainIndex, int> most(application.in_domain.size(), 0), of_branch = most;
  for (const Group& group : part.groups) {
    for (const SpotIndex spot : group.fixed)
      for (const model::DomainIndex domain : application.domains_of[spot]) ++most[domain];
    for (const Branch& branch : group.branches) {
      Domains touched;
      for (const SpotIndex spot : application.sets[branch.spots])
        for (const model::DomainIndex domain : application.domains_of[spot]) {
          if (of_branch[domain] == 0) touched.push_back(domain);
          of_branch[domain] = std::min(branch.most, of_branch[domain] + branch.per_spot);
        }
      for (const model::DomainIndex domain : touched) most[domain] += std::exchange(of_branch[domain], 0);
    }
  }
  return most;
}

std::vector<std::pair<SpotIndex, int>> most_on_spots(const Application& application, const Part& part) {
  std::vector<std::pair<SpotIndex, int>> each, sums;
  std::map<SetIndex, int> of_set;  // the members of a quorum often share one
  for (const Group& group : part.groups) {
    for (const SpotIndex spot : group.fixed) each.emplace_back(spot, 1);
    for (const Branch& branch : group.branches) of_set[branch.spots] += std::min(branch.per_spot, branch.most);
  }
  for (const auto& [set, members] : of_set)
    for (const SpotIndex spot : application.sets[set]) each.emplace_back(spot, members);
  if (!std::ranges::is_sorted(each)) std::ranges::sort(each);
  sums.reserve(each.size());
  for (const auto& [spot, members] : each) {
    if (sums.empty() || sums.back().first != spot) sums.emplace_back(spot, 0);
    sums.back().second += members;
  }
  return sums;
}

std::vector<const std::vector<SpotIndex>*> spots_of(const Application& application, const Part& part) {
  std::vector<const std::vector<SpotIndex>*> lists;
  for (const Group& group : part.groups) {
    lists.insert(lists.end(), {&group.fixed, &group.servers});
    for (const Branch& branch : group.branches) lists.push_back(&application.sets[branch.spots]);
    if (group.restarts_on) lists.push_back(&application.sets[*group.restarts_on]);
    if (group.room)
      lists.insert(lists.end(), {&application.sets[group.room->open], &application.sets[group.room->safe]});
  }
  if (part.unsure) lists.push_back(&application.sets[*part.unsure]);
  std::erase_if(lists, [](const auto* spots) { return spots->empty(); });
  return lists;
}

}  // namespace planner::application
