// Question: on how many of the nodes that may run a service can other tasks leave too little room for one of its own?
// Model: Swarm places tasks one after another, in any order of the services, and never moves one to make room. So a
// task can find no node although all tasks would fit if they were packed well. Global tasks are on all their nodes.
// Idea: to fill a node, the other tasks must take more of some resource than the node can spare. Each of them does a
// share of that, at most all. The sum of these shares bounds the number of full nodes, wherever the tasks go.
//
// Example: nodes of 4 CPUs, and a task of 3. Another task of 3 fills a node, and one of 1 does half of that. Two of the
// first and three of the second fill at most three nodes, so a fourth always has room.
//
// Cost: for each different service, the different services on each kind of its nodes. Source: own.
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

constexpr double kRounding = 1e-9;  // a sum of shares such as 3 × 1/3 must not fall below 1

/// A generic resource that a pool does not state is absent. CPUs and memory that it does not state are unlimited.
std::int64_t amount_in(const model::Pool& pool, const std::string& name) {
  if (name == "cpus") return pool.cpus ? std::llround(std::min(*pool.cpus, 1e9) * 1e9) : kUnbounded;
  if (name == "memory") return pool.memory.value_or(kUnbounded);
  if (name.starts_with(':')) return 1;
  const auto has = std::ranges::find(pool.generic, name, &std::pair<std::string, std::int64_t>::first);
  return has == pool.generic.end() ? 0 : has->second;
}

std::int64_t need_of(const Demand& demand, const std::string& name) {
  const auto found = demand.needs.find(name);
  return found == demand.needs.end() ? 0 : found->second;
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

std::string host_port_of(const model::Service& service) {
  for (const auto& [name, amount] : needs_of(service))
    if (name.starts_with(':')) return name.substr(1);
  return "";
}

int room_for(const Needs& needs, const model::Pool& pool, int most) {
  std::int64_t room = most;
  for (const auto& [name, amount] : needs)
    if (const std::int64_t has = amount_in(pool, name); has != kUnbounded) room = std::min(room, has / amount);
  return static_cast<int>(room);
}

/// What the other tasks can do to one node.
struct Crowding::Pressure {
  bool full = false;                            // the global tasks alone fill it
  bool safe = true;                             // all that may come to it do not
  std::map<const Demand*, double> shares = {};  // of filling it, by all tasks with that demand
};

bool Crowding::fits(const Alike& alike, int Demand::*tasks) {
  Needs sum;
  for (const auto* each : alike.demands)
    for (const auto& [name, amount] : each->first.needs)
      sum[name] = saturated_sum(sum[name], saturated_product(amount, std::int64_t{each->first.*tasks} * each->second));
  return room_for(sum, *alike.pool, 1) > 0;
}

Crowding::Crowding(const model::Topology& topology, Application& application, const std::vector<Demand>& demands)
    : application_(application) {
  for (const Demand& demand : demands) ++demands_[demand];
  std::map<SetIndex, std::vector<const std::pair<const Demand, int>*>> by_set;
  for (const auto& each : demands_) by_set[each.first.spots].push_back(&each);
  IndexedVector<SpotIndex, std::vector<SetIndex>> sets_of(by_set.empty() ? 0 : application.spots.size());
  for (const auto& [set, own] : by_set)
    for (const SpotIndex spot : application.sets[set]) sets_of[spot].push_back(set);
  using Size = std::tuple<std::optional<double>, std::optional<std::int64_t>, decltype(model::Pool::generic)>;
  std::map<std::pair<Size, std::vector<SetIndex>>, std::size_t> kinds;
  for (const SpotIndex spot : sets_of.indices()) {
    if (sets_of[spot].empty()) continue;
    const model::Pool& pool = topology.pools[*application.spots[spot].pool];
    const auto [found, fresh] =
        kinds.try_emplace({{pool.cpus, pool.memory, pool.generic}, sets_of[spot]}, alike_.size());
    if (fresh) {
      Alike& alike = alike_.emplace_back(Alike{&pool});
      for (const SetIndex set : sets_of[spot]) {
        alike_in_[set].push_back(found->second);
        alike.demands.insert(alike.demands.end(), by_set[set].begin(), by_set[set].end());
      }
      alike.fits_all = fits(alike, &Demand::limit);
      all_even_ = all_even_ && fits(alike, &Demand::even);
    }
    alike_[found->second].spots.push_back(spot);
  }
}

Crowding::Pressure Crowding::pressure_on(const Alike& alike, const Demand& own) {
  Pressure pressure;
  for (const auto& [name, amount] : own.needs) {
    std::int64_t spare = amount_in(*alike.pool, name), unit = 0, most = 0;
    if (spare == kUnbounded) continue;
    const auto others = [&](const auto* each) { return each->second - (each->first == own ? 1 : 0); };
    for (const auto* each : alike.demands) {
      const std::int64_t need = others(each) > 0 ? need_of(each->first, name) : 0;
      const std::int64_t on_node = saturated_product(need, std::int64_t{each->first.limit} * others(each));
      if (each->first.global) spare = std::max<std::int64_t>(spare - on_node, 0);
      if (each->first.global) continue;
      most = saturated_sum(most, on_node);
      unit = std::gcd(unit, need);
    }
    spare -= amount;
    pressure.full = pressure.full || spare < 0;
    if (spare < 0 || most <= spare) continue;
    pressure.safe = false;
    const auto fills = static_cast<double>((spare / unit + 1) * unit);
    for (const auto* each : alike.demands) {
      const double share = std::min(1.0, static_cast<double>(need_of(each->first, name)) / fills);
      double& largest = pressure.shares[&each->first];
      if (!each->first.global) largest = std::max(largest, share * each->first.tasks * others(each));
    }
  }
  return pressure;
}

std::optional<Room> Crowding::room_of(const Demand& demand) {
  const auto [found, fresh] = known_.try_emplace(demand);
  const std::vector<std::size_t>& kinds = alike_in_[demand.spots];
  if (!fresh || std::ranges::all_of(kinds, [&](std::size_t kind) { return alike_[kind].fits_all; }))
    return found->second;
  std::vector<SpotIndex> open, safe;
  std::map<const Demand*, double> shares;  // each on the node where it does most
  double kind_by_kind = 0, together = 0;
  for (const std::size_t kind : kinds) {
    const Alike& alike = alike_[kind];
    const Pressure pressure = pressure_on(alike, demand);
    if (pressure.full) continue;
    open.insert(open.end(), alike.spots.begin(), alike.spots.end());
    if (pressure.safe) safe.insert(safe.end(), alike.spots.begin(), alike.spots.end());
    double sum = 0;
    for (const auto& [other, share] : pressure.shares) {
      sum += share;
      shares[other] = std::max(shares[other], share);
    }
    kind_by_kind += std::min(std::floor(sum + kRounding), static_cast<double>(alike.spots.size()));
  }
  for (const auto& [other, share] : shares) together += share;
  const auto as_set = [&](std::vector<SpotIndex> spots) {
    std::ranges::sort(spots);
    return spots.size() == application_.sets[demand.spots].size() ? demand.spots
                                                                  : application_.sets.push_back(std::move(spots));
  };
  const int full = static_cast<int>(std::min(kind_by_kind, std::floor(together + kRounding)));
  return found->second = Room{as_set(std::move(open)), as_set(std::move(safe)), full, !all_even_};
}

}  // namespace planner::application
