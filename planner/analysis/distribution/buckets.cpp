#include "planner/analysis/distribution/buckets.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include "planner/analysis/failure/promise.hpp"
#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/text/index.hpp"

namespace planner::distribution {
namespace {

/// `kMostPairSteps` limits the pairs of domains times the size of the routing graph to about a tenth of a second of
/// work.
constexpr std::size_t kMostPairSteps = 20'000'000;

int level_number(const model::Topology& topology, std::string_view level) {
  return static_cast<int>(std::ranges::find(topology.levels, level) - topology.levels.begin());
}

/// Memberships lists the domains around each place, and the declared domains of each node and autoscaled pool.
struct Memberships {
  IndexedVector<model::PlaceIndex, std::vector<int>> of_place;
  IndexedVector<model::NodeIndex, std::vector<int>> of_node;
  IndexedVector<model::PoolIndex, std::vector<int>> of_pool;
};

Memberships memberships_of(const model::Topology& topology) {
  Memberships all;
  all.of_place.assign(topology.places.size(), {});
  all.of_node.assign(topology.nodes.size(), {});
  all.of_pool.assign(topology.pools.size(), {});
  for (std::size_t i = 0; i < topology.domains.size(); ++i) {
    const model::FailureDomain& domain = topology.domains[model::DomainIndex(i)];
    const int number = static_cast<int>(i);
    if (domain.place) {
      if (const auto parent = topology.places[*domain.place].parent)
        all.of_place[*domain.place] = all.of_place[*parent];
      all.of_place[*domain.place].push_back(number);
    }
    for (const model::NodeIndex node : domain.nodes) all.of_node[node].push_back(number);
    for (const model::PoolIndex pool : domain.pools) all.of_pool[pool].push_back(number);
  }
  return all;
}

/// Returns the zone of `place`, or the place itself in a running Swarm without zone labels.
model::PlaceIndex zone_around(const model::Topology& topology, model::PlaceIndex place) {
  return model::ancestor(topology, place, model::Level::zone).value_or(place);
}

/// A bucket is identified by its zone's id, its place and its declared domains.
using BucketKey = std::tuple<std::string_view, model::PlaceIndex, std::vector<int>>;

struct BucketNodes {
  std::vector<model::NodeIndex> nodes;
  bool outside = false;
};

std::map<BucketKey, BucketNodes> find_buckets(const model::Topology& topology, const Memberships& in,
                                              const std::function<bool(const model::Pool&)>& usable,
                                              std::span<const model::PlaceIndex> outside) {
  std::map<BucketKey, BucketNodes> found;
  const auto bucket = [&](model::PlaceIndex place, const std::vector<int>& declared) -> BucketNodes& {
    return found[{topology.places[zone_around(topology, place)].id, place, declared}];
  };
  for (const model::PoolIndex index : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[index];
    if (!usable(pool)) continue;
    if (pool.scaling) bucket(pool.place, in.of_pool[index]);
    for (const model::NodeIndex node : model::nodes_of(pool))
      bucket(pool.place, in.of_node[node]).nodes.push_back(node);
  }
  for (const model::PlaceIndex place : outside) {
    std::vector<int> declared;
    for (const model::DomainIndex domain : topology.domains.indices())
      if (model::lies_in(topology, place, topology.domains[domain].whole_places)) declared.push_back(domain.value());
    bucket(place, declared).outside = true;
  }
  return found;
}

bool has_links(const model::Cluster& cluster) {
  return !cluster.links.empty() && cluster.control == model::Control::centralized;
}

class PartitionFinder {
 public:
  PartitionFinder(const BucketedLayout& bucketed, const model::Cluster& cluster)
      : bucketed_(bucketed), topology_(cluster.topology), map_(links::map_sites(cluster, {})), sides_(map_.routing) {}

  /// Adds the partition that the loss causes, if any. `second` may be -1.
  void add(int first, int second, std::vector<Partition>& partitions) {
    std::vector<int> parts;
    for (const int domain : {first, second})
      if (domain >= 0)
        std::ranges::copy(links::parts_down(map_, topology_, topology_.domains[model::DomainIndex(domain)]),
                          std::back_inserter(parts));
    if (parts.empty()) return;
    links::Outage loss(map_);
    loss.lose_parts(parts);
    const std::vector<int>& side_of_site = sides_.find(loss);
    Partition partition{first, *std::ranges::max_element(side_of_site) + 1, {}, second};
    if (partition.sides < 2) return;
    for (std::size_t bucket = 0; bucket < bucketed_.places.size(); ++bucket) {
      const int site = map_.site_of_place[bucketed_.places[bucket].place];
      const std::vector<int>& domains = bucketed_.problem.buckets[bucket].domains;
      const bool lost =
          site < 0 || std::ranges::binary_search(domains, first) || std::ranges::binary_search(domains, second);
      partition.side_of_bucket.push_back(lost ? Partition::kLost : side_of_site[at(site)]);
    }
    partitions.push_back(std::move(partition));
  }

 private:
  const BucketedLayout& bucketed_;
  const model::Topology& topology_;
  links::SiteMap map_;
  links::Sides sides_;
};

int largest_side(const Partition& partition, const Counts& counts) {
  std::map<int, int> on_side;
  for (std::size_t bucket = 0; bucket < counts.size(); ++bucket)
    if (counts[bucket] > 0) on_side[partition.side_of_bucket[bucket]] += counts[bucket];
  int largest = 0;
  for (const auto& [side, members] : on_side)
    if (side >= 0) largest = std::max(largest, members);
  return largest + on_side[Partition::kEverySide];
}

/// Returns for each domain how many members the largest connected side has after the loss of that domain.
std::vector<int> left_after_each(const Problem& problem, const Counts& counts) {
  std::vector<int> left(problem.level_of.size(), std::accumulate(counts.begin(), counts.end(), 0));
  for (std::size_t bucket = 0; bucket < counts.size(); ++bucket)
    for (const int domain : problem.buckets[bucket].domains) left[at(domain)] -= counts[bucket];
  for (const Partition& partition : problem.partitions) left[at(partition.domain)] = largest_side(partition, counts);
  return left;
}

std::array<int, 3> places_around(const model::Topology& topology, model::PlaceIndex place) {
  const model::PlaceIndex zone = zone_around(topology, place);
  const model::PlaceIndex region = model::ancestor(topology, place, model::Level::region).value_or(zone);
  return {model::ancestor(topology, place, model::Level::group).value_or(region).value(), region.value(), zone.value()};
}

}  // namespace

Goal goal_of(const model::Topology& topology, const model::SurvivalGoal& stated) {
  Goal goal;
  goal.name = failure::name_of(stated);
  for (const auto& [level, count] : stated.losses) {
    if (level == model::name_of(model::Level::node))
      goal.nodes = count;
    else
      goal.losses.emplace_back(level_number(topology, level), count);
  }
  return goal;
}

BucketedLayout buckets_of(const model::Cluster& cluster, const std::function<bool(const model::Pool&)>& usable,
                          std::span<const model::PlaceIndex> outside) {
  const model::Topology& topology = cluster.topology;
  const Memberships in = memberships_of(topology);
  std::map<BucketKey, BucketNodes> found = find_buckets(topology, in, usable, outside);
  BucketedLayout bucketed;
  bucketed.bucket_of.assign(topology.nodes.size(), -1);
  Problem& problem = bucketed.problem;
  for (auto& [key, here] : found) {
    const auto& [zone, place, declared] = key;
    if (bucketed.zones.empty() || bucketed.zones.back() != zone) bucketed.zones.emplace_back(zone);
    Bucket bucket{static_cast<int>(bucketed.zones.size()) - 1, 0, kMostMembers, in.of_place[place],
                  places_around(topology, place)};
    bucket.domains.insert(bucket.domains.end(), declared.begin(), declared.end());
    if (here.outside) bucketed.bucket_outside[place] = static_cast<int>(problem.buckets.size());
    for (const model::NodeIndex node : here.nodes) bucketed.bucket_of[node] = static_cast<int>(problem.buckets.size());
    problem.buckets.push_back(std::move(bucket));
    bucketed.places.push_back({place, std::move(here.nodes)});
  }
  problem.zone_now.resize(bucketed.zones.size(), 0);
  for (const model::FailureDomain& domain : topology.domains)
    problem.level_of.push_back(level_number(topology, domain.level));
  for (const model::SurvivalGoal& goal : cluster.goals.survive) problem.goals.push_back(goal_of(topology, goal));
  if (!has_links(cluster)) return bucketed;
  PartitionFinder finder(bucketed, cluster);
  for (const model::DomainIndex domain : topology.domains.indices()) finder.add(domain.value(), -1, problem.partitions);
  return bucketed;
}

void add_member(BucketedLayout& bucketed, int bucket, bool up) {
  Bucket& here = bucketed.problem.buckets[at(bucket)];
  ++bucketed.problem.zone_now[at(here.zone)];
  if (up) ++here.now;
}

void add_new_site(BucketedLayout& bucketed, const model::Topology& topology) {
  Problem& problem = bucketed.problem;
  Bucket bucket{static_cast<int>(bucketed.zones.size()), 0, 0, {}, {-1, -1, -1}};
  for (std::size_t level = 0; level < topology.levels.size(); ++level) {
    if (topology.levels[level] == model::name_of(model::Level::node)) continue;
    bucket.domains.push_back(static_cast<int>(problem.level_of.size()));
    problem.level_of.push_back(static_cast<int>(level));
  }
  for (Partition& partition : problem.double_partitions) partition.side_of_bucket.push_back(Partition::kEverySide);
  for (Partition partition : problem.partitions) {
    const int level = problem.level_of[at(partition.domain)];
    const auto is_twice = [&](const Goal& kept) { return kept.losses.front() == std::pair(level, 2); };
    if (std::ranges::none_of(problem.kept, is_twice)) continue;
    partition.second = *std::ranges::find(bucket.domains, level, [&](int each) { return problem.level_of[at(each)]; });
    partition.side_of_bucket.push_back(Partition::kLost);
    problem.double_partitions.push_back(std::move(partition));
  }
  problem.buckets.push_back(std::move(bucket));
  problem.zone_now.push_back(0);
  bucketed.zones.emplace_back(kNewSite);
  for (Partition& partition : problem.partitions) partition.side_of_bucket.push_back(Partition::kEverySide);
  problem.ms.clear();
  problem.commit_goal_ms.reset();
  problem.missed = nullptr;
}

ByZone by_zone(const BucketedLayout& bucketed, const Counts& counts) {
  ByZone zones;
  for (std::size_t bucket = 0; bucket < counts.size(); ++bucket) {
    if (counts[bucket] == 0) continue;
    const std::string& id = bucketed.zones[at(bucketed.problem.buckets[bucket].zone)];
    if (zones.empty() || zones.back().first != id) zones.emplace_back(id, 0);
    zones.back().second += counts[bucket];
  }
  return zones;
}

ByZone by_zone_today(const BucketedLayout& bucketed) {
  ByZone zones;
  for (std::size_t zone = 0; zone < bucketed.zones.size(); ++zone)
    if (bucketed.problem.zone_now[zone] > 0) zones.emplace_back(bucketed.zones[zone], bucketed.problem.zone_now[zone]);
  return zones;
}

std::vector<model::DomainIndex> fatal_domains(const BucketedLayout& bucketed, const model::Topology& topology,
                                              const Counts& counts, int needs) {
  const std::vector<int> left = left_after_each(bucketed.problem, counts);
  std::vector<model::DomainIndex> fatal;
  for (std::size_t i = 0; i < topology.domains.size(); ++i)
    if (left[i] < needs) fatal.emplace_back(i);
  return fatal;
}

std::vector<Tolerance> tolerances_of(const BucketedLayout& bucketed, const model::Topology& topology,
                                     const Counts& counts, int needs) {
  const Problem& problem = bucketed.problem;
  const int all = std::accumulate(counts.begin(), counts.end(), 0);
  const std::vector<int> left = left_after_each(problem, counts);
  std::vector<int> inside(left.size(), 0);
  for (std::size_t bucket = 0; bucket < counts.size(); ++bucket)
    for (const int domain : problem.buckets[bucket].domains) inside[at(domain)] += counts[bucket];
  std::vector<Tolerance> tolerances;
  for (const char* name : {"group", "region", "zone", "rack"}) {
    const int level = level_number(topology, name);
    int after_one = all, domains = 0, first = 0, second = 0;
    for (std::size_t domain = 0; domain < left.size(); ++domain) {
      if (problem.level_of[domain] != level) continue;
      ++domains;
      after_one = std::min(after_one, left[domain]);
      second = std::max(second, std::min(first, inside[domain]));
      first = std::max(first, inside[domain]);
    }
    int after_two = domains < 2 ? 0 : all - first - second;
    for (const Partition& partition : problem.double_partitions)
      if (problem.level_of[at(partition.domain)] == level)
        after_two = std::min(after_two, largest_side(partition, counts));
    if (domains > 0)
      tolerances.push_back({level, after_one < needs ? 0 : after_two < needs ? 1 : 2, after_one - needs});
  }
  return tolerances;
}

bool record_current_tolerances(BucketedLayout& bucketed, const model::Cluster& cluster, int needs) {
  Problem& problem = bucketed.problem;
  const auto today = [&] { return tolerances_of(bucketed, cluster.topology, counts_today(bucketed), needs); };
  bool exact = true;
  for (const Tolerance& tolerance : today()) {
    if (tolerance.losses < 2 || !has_links(cluster)) continue;
    std::vector<int> domains;
    for (const model::DomainIndex domain : cluster.topology.domains.indices())
      if (problem.level_of[at(domain.value())] == tolerance.level) domains.push_back(domain.value());
    const bool few =
        domains.size() * domains.size() / 2 * (cluster.topology.places.size() + cluster.links.size()) <= kMostPairSteps;
    exact = exact && few;
    PartitionFinder finder(bucketed, cluster);
    for (std::size_t first = 0; few && first < domains.size(); ++first)
      for (std::size_t second = 0; second < first; ++second)
        finder.add(domains[first], domains[second], problem.double_partitions);
  }
  for (const Tolerance& tolerance : today()) {
    if (tolerance.losses > 0) problem.kept.push_back({{{tolerance.level, tolerance.losses}}});
    if (tolerance.losses < 2)
      std::erase_if(problem.double_partitions,
                    [&](const Partition& each) { return problem.level_of[at(each.domain)] == tolerance.level; });
  }
  return exact;
}

Counts counts_today(const BucketedLayout& bucketed) {
  Counts counts;
  for (const Bucket& bucket : bucketed.problem.buckets) counts.push_back(bucket.now);
  return counts;
}

}  // namespace planner::distribution
