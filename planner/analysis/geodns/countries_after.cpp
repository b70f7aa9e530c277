#include "planner/analysis/geodns/countries_after.hpp"

#include <algorithm>

#include "planner/analysis/edges/edges_after.hpp"
#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"

namespace planner::geodns {
namespace {

std::optional<model::PlaceIndex> first_of(const Entrances& entrances, const Order& order) {
  if (order.choices.empty()) return std::nullopt;
  return entrances.regions[order.choices.front().entrance].region;
}

failure::Failure no_failure(const model::Cluster& cluster) {
  return failure::read_failure(cluster.topology, {}).failure;
}

}  // namespace

bool check_reaches_home(const model::Cluster& cluster, std::string_view provider) {
  const PortCheck check = port_check(cluster);
  const bool http = known_provider(provider) == "bunny" ? check.port == kBunnyPort : !check.path.empty();
  return http && std::ranges::none_of(cluster.services, [&](const model::Service& service) {
           return service.edge && std::ranges::any_of(service.ports, [&](const model::PortMapping& port) {
                    return port.published == check.port && !port.has_variable();
                  });
         });
}

bool check_reaches_home(const model::Cluster& cluster) {
  const auto reaches = [&](std::string_view provider) { return check_reaches_home(cluster, provider); };
  return cluster.dns->providers.empty() ? reaches("") : std::ranges::all_of(cluster.dns->providers, reaches);
}

Entrances entrances_after(const model::Cluster& cluster, const failure::Failure& failure) {
  return entrances_after(cluster, failure, cluster.dns && check_reaches_home(cluster));
}

Entrances entrances_after(const model::Cluster& cluster, const failure::Failure& failure, bool reaches_home) {
  Entrances entrances = find_entrances(cluster, failure);
  if (!reaches_home) return entrances;
  for (const edges::EdgeAfter& edge : edges::edges_after(cluster, failure))
    if (!edge.served.way)
      std::erase_if(entrances.regions, [&](const Entrance& each) { return each.region == edge.served.edge; });
  return entrances;
}

std::vector<CountryServed> countries_after(const model::Cluster& cluster, const failure::Failure& failure) {
  if (!cluster.dns) return {};
  if (find_entrances(cluster).regions.empty()) return {};
  const DecisionTable before = make_decision_table(cluster, no_failure(cluster));
  const DecisionTable after = make_decision_table(cluster, failure);
  std::vector<CountryServed> countries;
  for (std::size_t i = 0; i < before.rows.size(); ++i)
    countries.push_back({before.rows[i].country, first_of(before.entrances, before.rows[i].order),
                         first_of(after.entrances, after.rows[i].order)});
  return countries;
}

std::vector<CountryServed> networks_after(const model::Cluster& cluster, const failure::Failure& failure) {
  std::vector<CountryServed> networks;
  if (!cluster.dns) return networks;
  const Entrances before = entrances_after(cluster, no_failure(cluster));
  const Entrances after = entrances_after(cluster, failure);
  for (const model::DnsOverride& each : cluster.dns->overrides)
    if (!each.network.empty() && !before.regions.empty())
      networks.push_back({each.network, first_of(before, order_in(cluster, before, each)),
                          first_of(after, order_in(cluster, after, each))});
  return networks;
}

}  // namespace planner::geodns
