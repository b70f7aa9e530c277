// The question: which load balancer is the nearest to clients, if DNS knows only their country, and which ones are next
// if it fails? A country is a few points, the largest city of each of its time zones. Its distances start at the point
// nearest to most of its people: Moscow for Russia, Chicago for the United States. If another point has another nearest
// region, the row lists that region: a format that divides countries can use it.
//
// For example fra (50.1, 8.7) and iad (39.0, -77.5): France, at (48.9, 2.3), gets fra after 480 km, then iad after
// 6188.
//
// The spec may say more than distance does. [residency].users: requests from some countries may end in some places
// only, so their other regions are left out, even if no answer remains. [dns].overrides: some regions come first, for a
// country or for a network. Nobody knows where a network is, so its distances start at the first region stated.
//
// Cost: points x regions for the distances, and a sort for each country. Distance is not latency: cables make detours.
#include "planner/analysis/geodns/decision_table.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numbers>
#include <numeric>
#include <tuple>

#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/base/catalogue/countries.hpp"

namespace planner::geodns {
namespace {

constexpr double kEarthKm = 6371.0088;  // mean radius, IUGG

/// Entrances are sorted by id.
std::tuple<int, std::size_t> rank(const Choice& choice) { return {choice.km, choice.entrance}; }

std::vector<Choice> distances_from(const Entrances& entrances, const model::Coordinates& point) {
  std::vector<Choice> choices;
  choices.reserve(entrances.regions.size());
  for (const Entrance& entrance : entrances.regions)
    choices.push_back({choices.size(), static_cast<int>(std::lround(distance_km(point, entrance.location)))});
  return choices;
}

std::vector<std::size_t> by_countries_served(const DecisionTable& table) {
  std::vector<int> served(table.entrances.regions.size(), 0);
  for (const Row& row : table.rows)
    if (!row.order.choices.empty()) ++served[row.order.choices.front().entrance];
  std::vector<std::size_t> entrances(served.size());
  std::iota(entrances.begin(), entrances.end(), std::size_t{0});
  std::ranges::stable_sort(entrances, std::greater(), [&](std::size_t entrance) { return served[entrance]; });
  return entrances;
}

/// Of several for a country the one with the fewest countries.
const model::DnsOverride* override_for(const model::Cluster& cluster, std::string_view country) {
  const model::DnsOverride* narrowest = nullptr;
  if (cluster.dns)
    for (const model::DnsOverride& each : cluster.dns->overrides)
      if (std::ranges::binary_search(each.countries, country) &&
          (narrowest == nullptr || each.countries.size() < narrowest->countries.size()))
        narrowest = &each;
  return narrowest;
}

/// The first of these places that holds the other one; their number if none does.
std::size_t position_in(const model::Topology& topology, const std::vector<model::PlaceIndex>& places,
                        model::PlaceIndex inner) {
  const auto holds = [&](model::PlaceIndex place) { return failure::place_inside(topology, inner, place); };
  return static_cast<std::size_t>(std::ranges::find_if(places, holds) - places.begin());
}

void keep_inside(const model::Topology& topology, const Entrances& entrances,
                 const std::vector<model::PlaceIndex>& places, Order& order) {
  const auto outside = [&](std::size_t entrance) {
    return position_in(topology, places, entrances.regions[entrance].region) == places.size();
  };
  std::erase_if(order.choices, [&](const Choice& choice) { return outside(choice.entrance); });
  std::erase_if(order.also_nearest, outside);
}

void put_first(const model::Topology& topology, const Entrances& entrances,
               const std::vector<model::PlaceIndex>& places, Order& order) {
  std::ranges::stable_sort(order.choices, {}, [&](const Choice& choice) {
    return position_in(topology, places, entrances.regions[choice.entrance].region);
  });
}

/// The narrowest first, which counts where one lies in another.
std::vector<NetworkRow> network_rows(const model::Cluster& cluster, const Entrances& entrances) {
  std::vector<NetworkRow> rows;
  if (!cluster.dns) return rows;
  for (const model::DnsOverride& each : cluster.dns->overrides)
    if (!each.network.empty())
      rows.push_back({each.network, *docker::parse_subnet(each.network), order_in(cluster, entrances, each)});
  std::ranges::sort(rows, [](const NetworkRow& a, const NetworkRow& b) {
    return std::tuple(b.network.v4, b.network.bits, a.network.address) <
           std::tuple(a.network.v4, a.network.bits, b.network.address);
  });
  return rows;
}

}  // namespace

double distance_km(const model::Coordinates& a, const model::Coordinates& b) {
  constexpr double kRadian = std::numbers::pi / 180;
  const double lat = std::sin((b.lat - a.lat) * kRadian / 2), lon = std::sin((b.lon - a.lon) * kRadian / 2);
  const double half = lat * lat + std::cos(a.lat * kRadian) * std::cos(b.lat * kRadian) * lon * lon;
  return 2 * kEarthKm * std::asin(std::min(1.0, std::sqrt(half)));
}

Order order_for(const Entrances& entrances, std::span<const model::Coordinates> points) {
  Order order;
  if (entrances.regions.empty()) return order;
  order.choices = distances_from(entrances, points.front());
  std::ranges::sort(order.choices, {}, rank);
  for (const model::Coordinates& point : points) {
    const std::size_t nearest = std::ranges::min(distances_from(entrances, point), {}, rank).entrance;
    if (nearest != order.choices.front().entrance) order.also_nearest.push_back(nearest);
  }
  std::ranges::sort(order.also_nearest);
  order.also_nearest.erase(std::unique(order.also_nearest.begin(), order.also_nearest.end()), order.also_nearest.end());
  return order;
}

Order order_in(const model::Cluster& cluster, const Entrances& entrances, std::string_view country) {
  return order_in(cluster, entrances, country, catalogue::points_of(country));
}

Order order_in(const model::Cluster& cluster, const Entrances& entrances, std::string_view country,
               std::span<const model::Coordinates> points) {
  Order order = order_for(entrances, points);
  if (cluster.residency && std::ranges::binary_search(cluster.residency->users, country))
    keep_inside(cluster.topology, entrances, cluster.residency->places, order);
  if (const model::DnsOverride* stated = override_for(cluster, country)) {
    put_first(cluster.topology, entrances, stated->first, order);
    order.also_nearest.clear();
  }
  return order;
}

Order order_in(const model::Cluster& cluster, const Entrances& entrances, const model::DnsOverride& network) {
  if (entrances.regions.empty()) return {};
  const model::Topology& topology = cluster.topology;
  const model::Coordinates point =
      location_of(topology, network.first.front()).value_or(entrances.regions.front().location);
  Order order = order_for(entrances, std::span(&point, 1));
  put_first(topology, entrances, network.first, order);
  if (cluster.residency && !cluster.residency->users.empty()) {
    const std::vector<model::PlaceIndex>& allowed = cluster.residency->places;
    if (position_in(topology, allowed, network.first.front()) < allowed.size())
      keep_inside(topology, entrances, allowed, order);
  }
  return order;
}

const model::DnsOverride* network_with(const model::Cluster& cluster, const docker::Subnet& address) {
  const model::DnsOverride* narrowest = nullptr;
  int bits = -1;
  for (const model::DnsOverride& each : cluster.dns->overrides) {
    if (each.network.empty()) continue;
    const docker::Subnet network = *docker::parse_subnet(each.network);
    if (network.bits <= bits || network.bits > address.bits || !docker::inside(network, address)) continue;
    narrowest = &each;
    bits = network.bits;
  }
  return narrowest;
}

bool is_by_distance(const DecisionTable& table, const Order& order) {
  return order.choices.size() == table.entrances.regions.size() && std::ranges::is_sorted(order.choices, {}, rank);
}

namespace {

DecisionTable table_of(const model::Cluster& cluster, Entrances entrances) {
  DecisionTable table{std::move(entrances), {}, {}, {}};
  for (const std::string_view country : catalogue::all_countries())
    table.rows.push_back({country, order_in(cluster, table.entrances, country)});
  table.elsewhere = by_countries_served(table);
  table.networks = network_rows(cluster, table.entrances);
  return table;
}

}  // namespace

DecisionTable make_decision_table(const model::Cluster& cluster, const failure::Failure& failure) {
  return table_of(cluster, entrances_after(cluster, failure));
}

DecisionTable make_decision_table(const model::Cluster& cluster) { return table_of(cluster, find_entrances(cluster)); }

bool is_sure(const Order& order) {
  constexpr double hardly_farther = 1.15;  // our threshold
  if (!order.also_nearest.empty()) return false;
  if (order.choices.size() < 2) return true;
  const int first = order.choices[0].km, second = order.choices[1].km;
  return second < first || second >= first * hardly_farther;  // a nearer one comes second where [dns].overrides says so
}

std::vector<std::string> clients_against_distance(const DecisionTable& table) {
  std::vector<std::string> clients;
  for (const Row& row : table.rows)
    if (!is_by_distance(table, row.order)) clients.emplace_back(row.country);
  for (const NetworkRow& network : table.networks) clients.push_back(network.name);
  return clients;
}

}  // namespace planner::geodns
