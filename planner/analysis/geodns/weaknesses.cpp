#include "planner/analysis/geodns/weaknesses.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/geodns/entrances.hpp"
#include "planner/base/catalogue/countries.hpp"
#include "planner/base/docker/address.hpp"

namespace planner::geodns {
namespace {

std::vector<model::DomainIndex> regions_first(const model::Topology& topology) {
  std::vector<model::DomainIndex> domains;
  for (const model::DomainIndex domain : topology.domains.indices()) domains.push_back(domain);
  std::ranges::stable_sort(domains, {}, [&](model::DomainIndex domain) {
    const std::string& level = topology.domains[domain].level;
    return level == model::name_of(model::Level::region) ? 0 : level == model::name_of(model::Level::group) ? 2 : 1;
  });
  return domains;
}

/// Nothing is left to reach without them.
bool holds_all_nodes(const model::Topology& topology, const model::FailureDomain& domain) {
  return model::nodes_of(topology, domain).size() == topology.nodes.size();
}

/// Of nested places the last one is the innermost. A declared domain counts only where no place holds them all. Returns
/// nullopt for one that holds all nodes of the spec.
std::optional<model::DomainIndex> smallest_with_all(const model::Topology& topology,
                                                    const std::vector<Balancer>& balancers) {
  std::optional<model::DomainIndex> smallest;
  if (balancers.empty()) return smallest;
  for (const model::DomainIndex index : topology.domains.indices()) {
    const model::FailureDomain& domain = topology.domains[index];
    if (!domain.place && smallest) break;
    if (std::ranges::all_of(balancers, [&](const Balancer& balancer) { return takes(topology, domain, balancer); }))
      smallest = index;
  }
  return smallest && !holds_all_nodes(topology, topology.domains[*smallest]) ? smallest : std::nullopt;
}

/// zone-without-loadbalancer reports regions that have none.
std::optional<model::DomainIndex> takes_all(const model::Topology& topology, const std::vector<Balancer>& balancers) {
  const std::optional<model::DomainIndex> smallest = smallest_with_all(topology, balancers);
  if (!smallest) return std::nullopt;
  const std::optional<model::PlaceIndex> place = topology.domains[*smallest].place;
  if (!place) return smallest;
  const std::optional<model::PlaceIndex> around = topology.places[*place].parent;
  const bool in_region =
      topology.places[*place].level != model::Level::group && topology.places[*place].level != model::Level::region;
  return in_region && topology.places[*around].children.size() > 1 ? smallest : std::nullopt;
}

std::vector<model::NodeIndex> without_public(const std::vector<Balancer>& balancers) {
  const bool any = std::ranges::any_of(balancers, [](const Balancer& balancer) { return !balancer.address.empty(); });
  std::vector<model::NodeIndex> found;
  for (const Balancer& balancer : balancers) {
    if (!balancer.node) continue;
    const std::optional<docker::Subnet> address = docker::parse_subnet(balancer.address);
    if (address ? docker::is_private(*address) : any && balancer.address.empty()) found.push_back(*balancer.node);
  }
  return found;
}

std::vector<SharedAddress> shared_addresses(const std::vector<Balancer>& balancers) {
  std::map<std::string_view, std::vector<model::PlaceIndex>> regions;
  for (const Balancer& balancer : balancers) {
    const std::optional<docker::Subnet> address = docker::parse_subnet(balancer.address);
    if (!address || docker::is_private(*address)) continue;
    std::vector<model::PlaceIndex>& with = regions[balancer.address];
    if (with.empty() || with.back() != balancer.region) with.push_back(balancer.region);
  }
  std::vector<SharedAddress> shared;
  for (auto& [address, with] : regions)
    if (with.size() > 1) shared.push_back({std::string(address), std::move(with)});
  return shared;
}

/// Regions of which `wanted` is true for the addresses of their load balancers.
template <typename Wanted>
std::vector<model::PlaceIndex> regions_where(const DecisionTable& table, Wanted wanted) {
  std::vector<model::PlaceIndex> regions;
  for (const Entrance& entrance : table.entrances.regions)
    if (!entrance.addresses.empty() && wanted(entrance.addresses)) regions.push_back(entrance.region);
  std::ranges::sort(regions);
  return regions;
}

std::vector<model::PlaceIndex> regions_without_ipv4(const DecisionTable& table) {
  std::vector<model::PlaceIndex> regions =
      regions_where(table, [](const auto& addresses) { return std::ranges::all_of(addresses, docker::is_ipv6); });
  for (const auto& [region, why] : table.entrances.unlisted)
    if (why == Unlisted::only_ipv6) regions.push_back(region);
  return regions;
}

bool is_name(const std::string& text) { return !docker::parse_subnet(text); }

std::vector<SecondChoice> second_choices(const DecisionTable& table) {
  struct Served {
    std::map<std::size_t, std::vector<std::string_view>> countries = {};  // by their second choice
    int km = std::numeric_limits<int>::max();
  };
  std::map<std::size_t, Served> by_region;
  for (const Row& row : table.rows) {
    if (row.order.choices.size() < 2) continue;
    const Choice& second = row.order.choices[1];
    Served& served = by_region[row.order.choices[0].entrance];
    served.countries[second.entrance].push_back(row.country);
    served.km = std::min(served.km, second.km);
  }
  std::vector<SecondChoice> choices;
  for (const auto& [region, served] : by_region) {
    const auto most =
        std::ranges::max_element(served.countries, {}, [](const auto& each) { return each.second.size(); });
    choices.push_back(
        {table.entrances.regions[region].region, table.entrances.regions[most->first].region, most->second, served.km});
  }
  return choices;
}

std::vector<OnlyAnswer> only_answers(const model::Cluster& cluster, const DecisionTable& table) {
  std::map<std::optional<model::PlaceIndex>, std::vector<std::string>> by_region;
  if (cluster.residency)
    for (const Row& row : table.rows) {
      const std::vector<Choice>& choices = row.order.choices;
      if (choices.size() > 1 || !std::ranges::binary_search(cluster.residency->users, row.country)) continue;
      by_region[choices.empty() ? std::nullopt
                                : std::optional(table.entrances.regions[choices.front().entrance].region)]
          .emplace_back(row.country);
    }
  std::vector<OnlyAnswer> only;
  for (auto& [region, countries] : by_region) only.push_back({region, std::move(countries)});
  return only;
}

/// A server that is no node of the spec may be anywhere.
std::optional<model::DomainIndex> place_of_servers(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  std::vector<Balancer> found;
  for (const model::NodeIndex node : own_servers(cluster))
    found.push_back({{}, model::place_of(topology, node), topology.nodes[node].pool, node, {}});
  const std::size_t all = cluster.dns->servers.size();
  return all < 2 || found.size() < all ? std::nullopt : smallest_with_all(topology, found);
}

}  // namespace

std::vector<BorderCrossing> border_crossings(const model::Cluster& cluster, const DecisionTable& table) {
  if (!cluster.residency) return {};
  const model::Topology& topology = cluster.topology;
  const auto region_of = [&](const Choice& choice) { return table.entrances.regions[choice.entrance].region; };
  const auto is_inside = [&](model::PlaceIndex region) {
    const std::vector<model::PlaceIndex>& homes = topology.places[region].home;
    return model::lies_in(topology, homes.empty() ? region : homes.front(), cluster.residency->places);
  };
  // Once the spec names the countries that are bound, another one may have been forgotten only if it has users, and if
  // its nearest region is inside. An edge also draws countries from far away.
  const auto may_be_bound = [&](const Row& row) {
    if (cluster.residency->users.empty()) return true;
    const auto region = std::ranges::find_if(
        row.order.choices, [&](const Choice& choice) { return topology.places[region_of(choice)].home.empty(); });
    return catalogue::internet_users(row.country) > 0 &&
           (region == row.order.choices.end() || is_inside(region_of(*region)));
  };
  std::vector<const Row*> inside;
  for (const Row& row : table.rows)
    if (!row.order.choices.empty() && is_inside(region_of(row.order.choices.front())) && may_be_bound(row))
      inside.push_back(&row);
  const std::vector<Balancer> balancers = serving_balancers(cluster);
  std::vector<BorderCrossing> crossings;
  for (const model::DomainIndex lost : regions_first(topology)) {
    IndexedVector<model::PlaceIndex, bool> up(topology.places.size(), false);
    for (const Balancer& balancer : balancers)
      if (!takes(topology, topology.domains[lost], balancer)) up[balancer.region] = true;
    std::vector<std::string> countries;
    std::set<model::PlaceIndex> regions;
    std::erase_if(inside, [&](const Row* row) {
      const auto next =
          std::ranges::find_if(row->order.choices, [&](const Choice& choice) -> bool { return up[region_of(choice)]; });
      if (next == row->order.choices.end() || is_inside(region_of(*next))) return false;
      countries.emplace_back(row->country);
      regions.insert(region_of(*next));
      return true;
    });
    if (!countries.empty()) crossings.push_back({lost, std::move(countries), {regions.begin(), regions.end()}});
  }
  return crossings;
}

Weaknesses find_weaknesses(const model::Cluster& cluster, const DecisionTable& table) {
  const model::Topology& topology = cluster.topology;
  const std::vector<Balancer> balancers = find_balancers(topology, failure::read_failure(topology, {}).failure);
  return {takes_all(topology, table.entrances.regions.empty() ? balancers : serving_balancers(cluster)),
          without_public(balancers),
          shared_addresses(balancers),
          regions_without_ipv4(table),
          regions_where(table, [](const auto& addresses) { return std::ranges::any_of(addresses, is_name); }),
          second_choices(table),
          only_answers(cluster, table),
          place_of_servers(cluster),
          border_crossings(cluster, table)};
}

}  // namespace planner::geodns
