#include "planner/analysis/failure/unaddressed.hpp"

#include <algorithm>
#include <set>

namespace planner::failure {
namespace {

/// As the spec names them: a service that is split into zones is several of the stack.
std::set<std::string> names_of(const stackfile::Stack& stack, const std::vector<std::string>& deployed) {
  std::set<std::string> names;
  for (const model::Service& each : stack.services)
    if (std::ranges::find(deployed, each.name) != deployed.end()) names.insert(each.declared_name());
  return names;
}

/// Lowers the least to `least`, and the most by `missing`.
void correct(Moment& moment, int least, int missing) {
  moment.running.min = std::min(moment.running.min, least);
  moment.running.max = std::max(moment.running.max - missing, moment.running.min);
  moment.running.mean = std::clamp<double>(moment.running.mean, moment.running.min, moment.running.max);
}

}  // namespace

std::vector<capacity::Bottleneck> withhold_addresses(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                     const Failure& failure, Forecast& forecast) {
  const IndexedVector<model::NodeIndex, bool> no_node(failure.down.size(), false);
  const IndexedVector<model::PoolIndex, bool> no_pool(failure.down_pools.size(), false);
  const std::vector<capacity::Bottleneck> before = capacity::short_networks_after(cluster, stack, no_node, no_pool);
  if (!forecast.rescheduled) return before;
  std::vector<capacity::Bottleneck> after =
      capacity::short_networks_after(cluster, stack, failure.down, failure.down_pools);
  for (const capacity::Bottleneck& network : after) {
    const bool always = std::ranges::find(before, network.what, &capacity::Bottleneck::what) != before.end();
    const std::set<std::string> names = names_of(stack, network.services);
    for (ServiceForecast& service : forecast.services) {
      if (!names.contains(service.name)) continue;
      // Of several services on the network any may be the one that lacks addresses.
      const auto missing =
          names.size() > 1 ? 0
                           : static_cast<int>(std::min<std::int64_t>(network.wanted - network.held, service.replicas));
      const int survivors = always ? 0 : std::max(service.replicas - service.lost.max, 0);
      correct(service.after, survivors, missing);
      correct(service.after_staggered, survivors, missing);
      if (!always) continue;
      for (Moment* moment : {&service.before, &service.returned, &service.mended}) correct(*moment, 0, missing);
    }
  }
  return after;
}

}  // namespace planner::failure
