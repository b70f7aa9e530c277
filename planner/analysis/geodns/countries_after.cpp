#include "planner/analysis/geodns/countries_after.hpp"

#include "planner/analysis/geodns/dark_edges.hpp"
#include "planner/analysis/geodns/decision_table.hpp"

namespace planner::geodns {
namespace {

std::optional<model::PlaceIndex> first_of(const Entrances& entrances, const Order& order) {
  if (order.choices.empty()) return std::nullopt;
  return entrances.regions[order.choices.front().entrance].region;
}

}  // namespace

std::vector<CountryServed> countries_after(const model::Cluster& cluster, const failure::Failure& failure) {
  if (!cluster.dns) return {};
  const DecisionTable before = make_decision_table(cluster);
  if (before.entrances.regions.empty()) return {};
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
  const Entrances before = find_entrances(cluster.topology, failure::read_failure(cluster.topology, {}).failure);
  const Entrances after = entrances_after(cluster, failure);
  for (const model::DnsOverride& each : cluster.dns->overrides)
    if (!each.network.empty() && !before.regions.empty())
      networks.push_back({each.network, first_of(before, order_in(cluster, before, each)),
                          first_of(after, order_in(cluster, after, each))});
  return networks;
}

}  // namespace planner::geodns
