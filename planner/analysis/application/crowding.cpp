// Question: on how many of the nodes that may run a service can other tasks leave too little capacity for one of its
// own?
// Model: Swarm places tasks one after another, in any order of the services, and never moves one to free capacity. So a
// task can find no node although all tasks would fit if they were packed well. Global tasks are on all their nodes.
// Idea: to fill a node, the other tasks must take more of some resource than the node can spare. Each of them does a
// share of that, at most all. The sum of these shares bounds the number of full nodes, wherever the tasks go.
//
// Example: nodes have 4 CPUs, and a task needs 3. Another task of 3 fills a node, and one of 1 does half of that. Two
// of the first and three of the second fill at most three nodes, so a fourth always has enough capacity.
//
// Cost: each distinct service is compared with the distinct services on each kind of its nodes. Hundreds of sizes on
// the same nodes are rounded up to a few, as long as most nodes have free capacity even so. Rounding can only
// underestimate the free capacity. Source: own.
#include "planner/analysis/application/crowding.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

#include "planner/analysis/capacity/fit_room.hpp"

namespace planner::application {
namespace {

using capacity::kUnbounded;
using capacity::saturated_product;
using capacity::saturated_sum;

constexpr double kRounding = 1e-9;              // A sum of shares such as 3 × 1/3 must not fall below 1.
constexpr std::size_t kMostExactDemands = 256;  // The limit applies to each set of hosts.
constexpr int kFewHostsAreOneIn = 3;            // If more hosts may be full, the rounding could decide a verdict.
constexpr std::int64_t kSizesOfNode = 64;       // With more demands, a need is rounded up to this fraction of a node.

/// A generic resource that a pool does not state is absent. CPUs and memory that it does not state are unlimited.
std::int64_t amount_in(const model::Pool& pool, std::string_view name) {
  if (name == "cpus") return pool.cpus ? std::llround(std::min(*pool.cpus, 1e9) * 1e9) : kUnbounded;
  if (name == "memory") return pool.memory.value_or(kUnbounded);
  if (name.starts_with(':')) return 1;
  const auto has = std::ranges::find(pool.generic, name, &std::pair<std::string, std::int64_t>::first);
  return has == pool.generic.end() ? 0 : has->second;
}

}  // namespace

Needs needs_of(const model::Service& service) {
  const model::Resources& reserved = service.reserved();
  Needs needs;
  if (reserved.nano_cpus() > 0) needs["cpus"] = reserved.nano_cpus();
  if (reserved.memory.value_or(0) > 0) needs["memory"] = *reserved.memory;
  for (const auto& [kind, amount] : reserved.generic_amounts())
    if (amount > 0) needs[kind] = saturated_sum(needs[kind], amount);
  for (const model::PortMapping& port : service.ports)
    if (port.is_host() && port.published && *port.published != 0)
      needs[":" + std::to_string(*port.published) + "/" + *port.protocol] = 1;
  return needs;
}

std::string host_port_of(const Needs& needs) {
  for (const auto& [name, amount] : needs)
    if (name.starts_with(':')) return name.substr(1);
  return "";
}

int tasks_that_fit(const Needs& needs, const model::Pool& pool, int most) {
  std::int64_t tasks = most;
  for (const auto& [name, amount] : needs)
    if (const std::int64_t has = amount_in(pool, name); has != kUnbounded) tasks = std::min(tasks, has / amount);
  return static_cast<int>(tasks);
}

/// Records for each demand, by its number, the most that all its tasks together can contribute to filling nodes.
class Crowding::Shares {
 public:
  void raise(std::size_t demand, double share) {
    if (demand >= shares_.size()) shares_.resize(demand + 1, 0);
    if (shares_[demand] == 0 && share > 0) demands_.push_back(demand);
    shares_[demand] = std::max(shares_[demand], share);
  }
  void raise_to(const Shares& other) {
    for (const std::size_t demand : other.demands_) raise(demand, other.shares_[demand]);
  }
  void clear() {
    for (const std::size_t demand : demands_) shares_[demand] = 0;
    demands_.clear();
  }
  /// Returns how many nodes all demands together can fill.
  double nodes() const {
    double sum = 0;
    for (const std::size_t demand : demands_) sum += shares_[demand];
    return std::floor(sum + kRounding);
  }

 private:
  std::vector<double> shares_;
  std::vector<std::size_t> demands_;  // These demands have a share.
};

/// Describes how far the other tasks can fill one node.
struct Crowding::Pressure {
  bool full = false;  // The global tasks alone fill the node.
  bool safe = true;   // Even all tasks that may come to the node do not fill it.
};

bool Crowding::fits(const HostKind& host_kind, int Demand::*tasks) {
  return std::ranges::all_of(host_kind.consumers, [&](const auto& resource) {
    std::int64_t sum = 0;
    for (const Consumer& each : resource.second)
      sum = saturated_sum(sum, saturated_product(each.need, std::int64_t{each.demand->*tasks} * each.services));
    return sum <= amount_in(*host_kind.pool, resource.first);
  });
}

Crowding::Crowding(const model::Topology& topology, Application& application, const std::vector<Demand>& demands)
    : application_(application) {
  for (const Demand& demand : demands) ++demands_[demand];
  std::map<SetIndex, std::vector<Consumer>> by_set;
  for (std::size_t number = 0; const auto& [demand, services] : demands_)
    by_set[demand.hosts].push_back({&demand, services, number++});
  for (const auto& [set, own] : by_set)
    if (own.size() > kMostExactDemands) rounded_.insert(set);
  IndexedVector<HostIndex, std::vector<SetIndex>> sets_of(by_set.empty() ? 0 : application.hosts.size());
  for (const auto& [set, own] : by_set)
    for (const HostIndex host : application.sets[set]) sets_of[host].push_back(set);
  using Size = std::tuple<std::optional<double>, std::optional<std::int64_t>, decltype(model::Pool::generic)>;
  std::map<std::pair<Size, std::vector<SetIndex>>, std::size_t> kinds;
  for (const HostIndex host : sets_of.indices()) {
    if (sets_of[host].empty()) continue;
    const model::Pool& pool = topology.pools[*application.hosts[host].pool];
    const auto [found, fresh] =
        kinds.try_emplace({{pool.cpus, pool.memory, pool.generic}, sets_of[host]}, host_kinds_.size());
    if (fresh) {
      HostKind& host_kind = host_kinds_.emplace_back(HostKind{&pool});
      for (const SetIndex set : sets_of[host]) {
        kinds_in_[set].push_back(found->second);
        for (const Consumer& each : by_set[set])
          for (const auto& [name, need] : each.demand->needs)
            host_kind.consumers[name].push_back({each.demand, each.services, each.number, need});
      }
      host_kind.fits_all = fits(host_kind, &Demand::limit);
      all_even_ = all_even_ && fits(host_kind, &Demand::even);
    }
    host_kinds_[found->second].hosts.push_back(host);
  }
}

/// The tasks of `own` count among the others unless it is a key of `demands_`.
Crowding::Pressure Crowding::pressure_on(const HostKind& host_kind, const Demand& own, Shares& shares) {
  Pressure pressure;
  const auto others = [&](const Consumer& each) { return each.services - (each.demand == &own ? 1 : 0); };
  for (const auto& [name, amount] : own.needs) {
    std::int64_t spare = amount_in(*host_kind.pool, name), unit = 0, most = 0;
    if (spare == kUnbounded) continue;
    const std::vector<Consumer>& consumers = host_kind.consumers.at(name);
    for (const Consumer& each : consumers) {
      if (others(each) == 0) continue;
      const std::int64_t on_node = saturated_product(each.need, std::int64_t{each.demand->limit} * others(each));
      if (each.demand->global) spare = std::max<std::int64_t>(spare - on_node, 0);
      if (each.demand->global) continue;
      most = saturated_sum(most, on_node);
      if (unit == 0 || each.need % unit != 0) unit = std::gcd(unit, each.need);
    }
    spare -= amount;
    pressure.full = pressure.full || spare < 0;
    if (spare < 0 || most <= spare) continue;
    pressure.safe = false;
    const std::int64_t fills = (spare / unit + 1) * unit;
    for (const Consumer& each : consumers) {
      const double share = std::min(1.0, static_cast<double>(each.need) / static_cast<double>(fills));
      if (!each.demand->global) shares.raise(each.number, share * each.demand->tasks * others(each));
    }
  }
  return pressure;
}

SetIndex Crowding::set_of(const std::vector<std::size_t>& kinds) {
  const auto [found, fresh] = sets_.try_emplace(kinds, application_.sets.next());
  if (!fresh) return found->second;
  std::vector<HostIndex> hosts;
  for (const std::size_t kind : kinds)
    hosts.insert(hosts.end(), host_kinds_[kind].hosts.begin(), host_kinds_[kind].hosts.end());
  std::ranges::sort(hosts);
  return application_.sets.push_back(std::move(hosts));
}

Demand Crowding::rounded_up(const Demand& demand) {
  Demand rounded{demand.hosts, demand.needs};
  for (auto& [name, amount] : rounded.needs) {
    const auto [smallest, fresh] = smallest_.try_emplace({demand.hosts, name}, kUnbounded);
    if (fresh)
      for (const std::size_t kind : kinds_in_[demand.hosts])
        smallest->second = std::min(smallest->second, amount_in(*host_kinds_[kind].pool, name));
    const std::int64_t step = std::max<std::int64_t>(1, smallest->second / kSizesOfNode);
    amount = std::min(smallest->second, saturated_product((amount - 1) / step + 1, step));
  }
  return rounded;
}

std::optional<FreeCapacity> Crowding::free_capacity_of(const Demand& demand) {
  const bool exact = !rounded_.contains(demand.hosts) || demand.global || !host_port_of(demand.needs).empty();
  if (!exact) {
    const std::optional<FreeCapacity> free_capacity = find_free_capacity(rounded_up(demand));
    const auto few_hosts = std::ssize(application_.sets[demand.hosts]) / kFewHostsAreOneIn;
    if (!free_capacity || (free_capacity->open == demand.hosts && free_capacity->full + demand.tasks <= few_hosts))
      return free_capacity;
  }
  return find_free_capacity(demands_.find(demand)->first);
}

std::optional<FreeCapacity> Crowding::find_free_capacity(const Demand& demand) {
  const auto [found, fresh] = known_.try_emplace(demand);
  const std::vector<std::size_t>& kinds = kinds_in_[demand.hosts];
  if (!fresh || std::ranges::all_of(kinds, [&](std::size_t kind) { return host_kinds_[kind].fits_all; }))
    return found->second;
  std::vector<std::size_t> open, safe;  // Both lists hold kinds of hosts.
  Shares here, anywhere;                // `anywhere` counts each task on the node where its share is largest.
  double kind_by_kind = 0;
  for (const std::size_t kind : kinds) {
    const HostKind& host_kind = host_kinds_[kind];
    here.clear();
    const Pressure pressure = pressure_on(host_kind, demand, here);
    if (pressure.full) continue;
    open.push_back(kind);
    if (pressure.safe) safe.push_back(kind);
    anywhere.raise_to(here);
    kind_by_kind += std::min(here.nodes(), static_cast<double>(host_kind.hosts.size()));
  }
  const auto as_set = [&](const std::vector<std::size_t>& some) {
    return some.size() == kinds.size() ? demand.hosts : set_of(some);
  };
  const int full = static_cast<int>(std::min(kind_by_kind, anywhere.nodes()));
  return found->second = FreeCapacity{as_set(open), as_set(safe), full, !all_even_};
}

}  // namespace planner::application
