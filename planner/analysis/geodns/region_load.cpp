// The question: if a region dies, its users go to others. How many of them does each one get, and does it carry them?
//
// DNS gives a country, or a part of it (clients.cpp), to one region. Its share of the users is what the spec says, else
// its share of the people who use the internet. An edge keeps no data, so its share arrives at its home as well: all of
// it, though a cache may answer some. A load balancer gets the part of its region's requests that its weight says, so
// the region carries only what leaves none of them with too much: with 100 and 300 requests per second and equal
// weights, that is 200.
//
// Behind load balancers are workers, or the managers of a Swarm without workers. The routing mesh takes any of them,
// wherever the request came in, so they count together; in a decentralized plan the service hosts of a region serve
// that region.
//
// Cost: for each failure domain a look at each place, country and load balancer.
#include "planner/analysis/geodns/region_load.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <span>
#include <utility>

#include "planner/analysis/geodns/countries_after.hpp"

namespace planner::geodns {
namespace {

using Carried = std::optional<std::int64_t>;

using ByPlace = IndexedVector<model::PlaceIndex, Carried>;

/// Who answers: a region for each group of clients, a home for each edge.
struct Serving {
  std::vector<std::optional<model::PlaceIndex>> clients;                     // by entry of clients_of
  IndexedVector<model::PlaceIndex, std::optional<model::PlaceIndex>> homes;  // by place; only of edges that one serves
};

struct Shares {
  IndexedVector<model::PlaceIndex, double> users;
  double served = 0;
};

Shares share_out(const model::Topology& topology, const std::vector<Clients>& clients, const Serving& serving) {
  Shares shares{IndexedVector<model::PlaceIndex, double>(topology.places.size(), 0), 0};
  for (std::size_t i = 0; i < clients.size(); ++i)
    if (const std::optional<model::PlaceIndex> region = serving.clients[i]) shares.users[*region] += clients[i].users;
  const IndexedVector<model::PlaceIndex, double> direct = shares.users;
  for (const model::PlaceIndex place : topology.places.indices()) {
    if (direct[place] == 0) continue;
    const std::optional<model::PlaceIndex> home = serving.homes[place];
    if (home) shares.users[*home] += direct[place];
    if (home || !topology.places[place].edge) shares.served += direct[place];
  }
  return shares;
}

/// What one load balancer carries; a pool that scales counts with its largest size.
struct Part {
  double requests = 0;
  double weight = 1;
};

std::optional<Part> part_of(const model::Topology& topology, const Balancer& balancer) {
  if (!balancer.pool) return std::nullopt;
  const model::Pool& pool = topology.pools[*balancer.pool];
  if (!pool.requests || (pool.scaling && !pool.scaling->max)) return std::nullopt;
  const double count = pool.scaling ? *pool.scaling->max : 1;
  return Part{count * static_cast<double>(*pool.requests), count * pool.weight};
}

/// Of the load balancers of one region, those that are not lost.
template <typename Lost>
Carried carried_by(const model::Topology& topology, std::span<const Balancer> balancers, Lost lost) {
  double weights = 0, least = std::numeric_limits<double>::infinity();
  for (const Balancer& balancer : balancers) {
    if (lost(balancer)) continue;
    const std::optional<Part> part = part_of(topology, balancer);
    if (!part) return std::nullopt;
    weights += part->weight;
    if (part->weight > 0) least = std::min(least, part->requests / part->weight);
  }
  return std::isfinite(least) ? Carried(std::llround(least * weights)) : std::nullopt;
}

/// Those of each region; they are sorted by region.
std::vector<std::span<const Balancer>> split_by_region(const std::vector<Balancer>& balancers) {
  std::vector<std::span<const Balancer>> regions;
  for (auto first = balancers.begin(); first != balancers.end();) {
    const auto last =
        std::find_if(first, balancers.end(), [&](const Balancer& b) { return b.region != first->region; });
    regions.emplace_back(first, last);
    first = last;
  }
  return regions;
}

ByPlace carried_now(const model::Topology& topology, const std::vector<Balancer>& balancers) {
  ByPlace carried(topology.places.size());
  for (const std::span<const Balancer> region : split_by_region(balancers))
    carried[region.front().region] = carried_by(topology, region, [](const Balancer&) { return false; });
  return carried;
}

model::Role role_with_tasks(const model::Topology& topology) {
  const bool workers = std::ranges::any_of(topology.pools, [](const model::Pool& pool) {
    return pool.role == model::Role::worker && (pool.count > 0 || pool.scaling);
  });
  return workers ? model::Role::worker : model::Role::manager;
}

/// What workers carry: of the whole Swarm at place 0, or service hosts by their region. nullopt: not stated.
struct Hosts {
  const model::Cluster& cluster;
  bool by_region = cluster.control == model::Control::decentralized;
  model::Role role = by_region ? model::Role::service : role_with_tasks(cluster.topology);
  bool known = true;
  std::map<model::PlaceIndex, std::int64_t> all = {};

  explicit Hosts(const model::Cluster& of) : cluster(of) {
    for (const model::Pool& pool : cluster.topology.pools) {
      if (!counts(pool)) continue;
      known = known && pool.requests && !pool.scaling;
      all[bucket(pool)] += pool.requests.value_or(0) * pool.count;
    }
    known = known && !all.empty();
  }
  /// Edges have service hosts too, but those serve what needs no home.
  bool counts(const model::Pool& pool) const {
    return pool.role == role && !cluster.topology.places[pool.place].edge &&
           pool.availability != model::Availability::drain;
  }
  model::PlaceIndex bucket(const model::Pool& pool) const {
    return by_region ? *model::ancestor(cluster.topology, pool.place, model::Level::region) : model::PlaceIndex();
  }
  template <typename Nodes>
  std::map<model::PlaceIndex, std::int64_t> without(const Nodes& lost) const {
    std::map<model::PlaceIndex, std::int64_t> left = all;
    for (const model::NodeIndex node : lost) {
      const model::Pool& pool = cluster.topology.pools[cluster.topology.nodes[node].pool];
      if (counts(pool)) left[bucket(pool)] -= pool.requests.value_or(0);
    }
    return left;
  }
};

Load load_of(const Shares& shares, const ByPlace& carried, const Hosts& hosts,
             const std::map<model::PlaceIndex, std::int64_t>& left) {
  Load load{{}, shares.served, std::nullopt};
  for (const model::PlaceIndex region : shares.users.indices()) {
    if (shares.users[region] == 0) continue;
    const auto of_hosts = hosts.known && hosts.by_region ? left.find(region) : left.end();
    load.regions.push_back({region, shares.users[region], carried[region],
                            of_hosts == left.end() ? std::nullopt : Carried(of_hosts->second)});
  }
  if (hosts.known && !hosts.by_region) load.workers = left.begin()->second;
  return load;
}

/// For each region and its kind of machines, and for the workers of the whole Swarm.
using Overloads = std::map<std::pair<std::optional<model::PlaceIndex>, bool>, Overload>;

/// Keeps the loss after which most is missing. What is overloaded already needs no loss.
void keep_worst(const model::Cluster& cluster, const Load& load, const std::string& lost, Overloads& kept) {
  const auto compare = [&](std::optional<model::PlaceIndex> region, bool hosts, double users, const Carried& carried) {
    const std::optional<std::int64_t> requests = requests_of(cluster, users);
    if (!requests || !carried || *requests <= *carried) return;
    const Overload overload{lost, region, hosts, users, *requests, *carried};
    const auto [known, added] = kept.emplace(std::pair(region, hosts), overload);
    const Overload& before = known->second;
    if (!added && !before.lost.empty() && *requests - *carried > before.requests - before.carried)
      known->second = overload;
  };
  for (const RegionLoad& region : load.regions) {
    compare(region.region, false, region.users, region.balancers);
    compare(region.region, true, region.users, region.hosts);
  }
  compare(std::nullopt, true, load.served, load.workers);
}

/// The first region that is left; nullopt: none.
template <typename IsGone>
std::optional<model::PlaceIndex> first_left(const DecisionTable& table, const Order& order, IsGone is_gone) {
  for (const Choice& choice : order.choices) {
    const model::PlaceIndex region = table.entrances.regions[choice.entrance].region;
    if (!is_gone(region)) return region;
  }
  return std::nullopt;
}

bool lacks(const Entrances& entrances, model::PlaceIndex region) {
  return std::ranges::find(entrances.regions, region, &Entrance::region) == entrances.regions.end();
}

Serving serving_now(const model::Topology& topology, const DecisionTable& table, const Entrances& healthy,
                    const std::vector<Clients>& clients, const edges::Edges& edges) {
  Serving serving{{}, IndexedVector<model::PlaceIndex, std::optional<model::PlaceIndex>>(topology.places.size())};
  for (const Clients& each : clients)
    serving.clients.push_back(
        first_left(table, each.order, [&](model::PlaceIndex region) { return lacks(healthy, region); }));
  for (const edges::EdgeReach& reach : edges.edges)
    if (!reach.homes.empty()) serving.homes[reach.edge] = reach.homes.front().home;
  return serving;
}

/// The state of the network while everything works, and what single losses make of it.
struct LossEvaluator {
  const model::Cluster& cluster;
  const DecisionTable& table;
  const std::vector<Clients> clients = clients_of(cluster, table);
  const std::vector<Balancer> balancers = serving_balancers(cluster);
  const Entrances healthy = entrances_after(cluster, failure::read_failure(cluster.topology, {}).failure);
  const std::vector<std::span<const Balancer>> regions = split_by_region(balancers);
  const bool drops_dark_edges = check_reaches_home(cluster);
  const Hosts hosts{cluster};
  const ByPlace carried = carried_now(cluster.topology, balancers);
  Serving serving;
  std::map<std::string_view, const edges::EdgeLoss*> losses = {};

  LossEvaluator(const model::Cluster& of, const DecisionTable& decisions, const edges::Edges& edges)
      : cluster(of), table(decisions), serving(serving_now(of.topology, decisions, healthy, clients, edges)) {
    for (const edges::EdgeLoss& loss : edges.losses) losses.emplace(loss.id, &loss);
  }
  Load now() const { return load_of(share_out(cluster.topology, clients, serving), carried, hosts, hosts.all); }
  Load after(const model::FailureDomain& domain) const;

 private:
  void move_on(const std::vector<model::PlaceIndex>& gone, Serving& to) const;
};

/// Clients who get one of the regions which are gone get the next one.
void LossEvaluator::move_on(const std::vector<model::PlaceIndex>& gone, Serving& to) const {
  const auto is_gone = [&](model::PlaceIndex region) { return std::ranges::binary_search(gone, region); };
  for (std::size_t i = 0; i < clients.size(); ++i)
    if (to.clients[i] && is_gone(*to.clients[i]))
      to.clients[i] = first_left(table, clients[i].order,
                                 [&](model::PlaceIndex region) { return is_gone(region) || lacks(healthy, region); });
}

Load LossEvaluator::after(const model::FailureDomain& domain) const {
  const model::Topology& topology = cluster.topology;
  const auto lost = [&](const Balancer& balancer) { return takes(topology, domain, balancer); };
  Serving left = serving;
  ByPlace left_carried = carried;
  std::vector<model::PlaceIndex> gone;
  for (const std::span<const Balancer> region : regions) {
    const auto taken = std::ranges::count_if(region, lost);
    if (taken == 0) continue;
    left_carried[region.front().region] = carried_by(topology, region, lost);
    if (taken == std::ssize(region)) gone.push_back(region.front().region);
  }
  if (const auto loss = losses.find(domain.id); loss != losses.end())
    for (const edges::EdgeServed& served : loss->second->changed) {
      if (!served.way && drops_dark_edges) gone.push_back(served.edge);
      left.homes[served.edge] = served.way ? std::optional(served.way->home) : std::nullopt;
    }
  std::ranges::sort(gone);
  if (!gone.empty()) move_on(gone, left);
  return load_of(share_out(topology, clients, left), left_carried, hosts,
                 hosts.known ? hosts.without(model::nodes_of(topology, domain)) : hosts.all);
}

}  // namespace

const RegionLoad* load_in(const Load& load, model::PlaceIndex region) {
  const auto found = std::ranges::find(load.regions, region, &RegionLoad::region);
  return found == load.regions.end() ? nullptr : &*found;
}

std::optional<std::int64_t> requests_of(const model::Cluster& cluster, double users) {
  if (!cluster.dns || !cluster.dns->requests) return std::nullopt;
  return std::llround(users * static_cast<double>(*cluster.dns->requests));
}

Load load_after(const model::Cluster& cluster, const failure::Failure& failure,
                const std::vector<edges::EdgeAfter>& edges, bool before) {
  const model::Topology& topology = cluster.topology;
  const failure::Failure nothing = failure::read_failure(topology, {}).failure;
  const DecisionTable table = make_decision_table(cluster);
  const std::vector<Clients> clients = clients_of(cluster, table);
  const Entrances left = entrances_after(cluster, before ? nothing : failure);
  const auto is_gone = [&](model::PlaceIndex region) { return lacks(left, region); };
  Serving serving{{}, IndexedVector<model::PlaceIndex, std::optional<model::PlaceIndex>>(topology.places.size())};
  for (const Clients& each : clients) serving.clients.push_back(first_left(table, each.order, is_gone));
  for (const edges::EdgeAfter& edge : edges)
    if (const std::optional<edges::WayHome>& way = before ? edge.before : edge.served.way; way && (before || edge.up))
      serving.homes[edge.served.edge] = way->home;
  const Hosts hosts(cluster);
  std::vector<model::NodeIndex> lost;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (!before && (failure.down[node] || failure.drained[node])) lost.push_back(node);
  return load_of(share_out(topology, clients, serving),
                 carried_now(topology, serving_balancers(cluster, before ? nothing : failure)), hosts,
                 hosts.without(lost));
}

UnstatedLoad find_unstated_load(const model::Cluster& cluster, const LoadJudged& judged) {
  UnstatedLoad unstated;
  if (!cluster.dns || !cluster.dns->requests) return unstated;
  const model::Topology& topology = cluster.topology;
  const std::vector<Balancer> balancers = serving_balancers(cluster);
  for (const std::span<const Balancer> region : split_by_region(balancers)) {
    const model::PlaceIndex index = region.front().region;
    const bool used = std::ranges::find(judged.regions, index, &MostUsers::region) != judged.regions.end();
    if (used && !std::ranges::all_of(region, [&](const Balancer& each) { return part_of(topology, each).has_value(); }))
      unstated.regions.push_back(index);
  }
  unstated.hosts = !Hosts(cluster).known;
  return unstated;
}

LoadJudged judge_load(const model::Cluster& cluster, const DecisionTable& table, const edges::Edges& edges) {
  LoadJudged judged;
  if (table.entrances.regions.empty()) return judged;
  const LossEvaluator judge(cluster, table, edges);
  const Load now = judge.now();
  IndexedVector<model::PlaceIndex, MostUsers> most(cluster.topology.places.size());
  for (const RegionLoad& region : now.regions) most[region.region] = {region.region, region.users, region.users, ""};
  Overloads overloads;
  keep_worst(cluster, now, "", overloads);
  const auto stated = [](const RegionLoad& region) { return region.balancers || region.hosts; };
  judged.known = cluster.dns->requests && (now.workers || std::ranges::any_of(now.regions, stated));
  const auto lose = [&](const model::FailureDomain& domain) {
    const Load after = judge.after(domain);
    for (const RegionLoad& region : after.regions)
      if (MostUsers& known = most[region.region]; region.users > known.most + 1e-9)
        known = {region.region, known.now, region.users, domain.id};
    keep_worst(cluster, after, domain.id, overloads);
  };
  const auto is_group = [](const model::FailureDomain& domain) {
    return domain.level == model::name_of(model::Level::group);
  };
  for (const bool groups : {false, true})  // a region is named rather than its group, if nothing else is in it
    for (const model::FailureDomain& domain : cluster.topology.domains)
      if (is_group(domain) == groups) lose(domain);
  for (const MostUsers& region : most)
    if (region.most > 0) judged.regions.push_back(region);
  for (auto& [what, overload] : overloads) judged.overloads.push_back(std::move(overload));
  return judged;
}

}  // namespace planner::geodns
