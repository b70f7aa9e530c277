#include "planner/output/dns/dns_provider.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::dns {
namespace {

void sort_unique(std::vector<std::string>& texts) {
  std::ranges::sort(texts);
  texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
}

}  // namespace

std::vector<RegionAddresses> region_addresses(const model::Topology& topology, const geodns::Entrances& entrances) {
  std::vector<RegionAddresses> regions;
  for (const geodns::Entrance& entrance : entrances.regions) {
    if (entrance.addresses.empty()) continue;
    RegionAddresses region{topology.places[entrance.region].id, entrance.location, {}, {}, {}};
    for (const std::string& text : entrance.addresses) {
      const std::optional<docker::Subnet> address = docker::parse_subnet(text);
      (!address ? region.names : address->v4 ? region.ipv4 : region.ipv6).push_back(text);
    }
    for (std::vector<std::string>* texts : {&region.ipv4, &region.ipv6, &region.names}) sort_unique(*texts);
    regions.push_back(std::move(region));
  }
  return regions;
}

std::vector<RecordType> record_types(const std::vector<RegionAddresses>& regions) {
  std::vector<RecordType> types;
  if (std::ranges::any_of(regions, [](const RegionAddresses& region) { return !region.ipv4.empty(); }))
    types.push_back({"A", &RegionAddresses::ipv4});
  if (std::ranges::all_of(regions, [](const RegionAddresses& region) { return !region.ipv6.empty(); }))
    types.push_back({"AAAA", &RegionAddresses::ipv6});
  if (std::ranges::all_of(regions,
                          [](const RegionAddresses& region) { return region.ipv4.empty() && region.ipv6.empty(); }))
    types.push_back({"CNAME", &RegionAddresses::names});
  return types;
}

bool has_record(const model::Cluster& cluster, const std::string& name, const RecordType& type) {
  return type.name != "CNAME" || name != cluster.dns->zone;
}

int checked_port(const model::Cluster& cluster) { return geodns::port_check(cluster).port; }

std::string name_in_zone(std::string_view name, std::string_view zone) {
  if (name == zone) return "";
  return std::string(name.substr(0, name.size() - zone.size() - 1));
}

bool names_provider(const model::Cluster& cluster, std::string_view provider) {
  const std::vector<std::string>& providers = cluster.dns->providers;
  return providers.empty() ||
         std::ranges::any_of(providers, [&](const std::string& name) { return text::same_word(name, provider); });
}

std::string no_provider_file(const model::Cluster& cluster, std::string_view provider, Chooses between) {
  if (!cluster.dns || cluster.dns->zone.empty()) return "the spec names no zone under [dns]";
  if (!names_provider(cluster, provider)) return fmt::format("[dns].providers does not name {}", provider);
  const geodns::Entrances entrances =
      geodns::find_entrances(cluster.topology, failure::read_failure(cluster.topology, {}).failure);
  const bool any = std::ranges::any_of(entrances.regions, [&](const geodns::Entrance& region) {
    return std::ranges::any_of(region.addresses, [&](const std::string& address) {
      return between == Chooses::names_too || docker::parse_subnet(address);
    });
  });
  return any ? "" : "no load balancer of a region with a location has an address";
}

std::string other_order(const model::Cluster& cluster, std::string_view provider) {
  const bool stated = !cluster.dns->overrides.empty() || (cluster.residency && !cluster.residency->users.empty());
  if (!stated) return "";
  const std::vector<std::string> clients = geodns::clients_against_distance(geodns::make_decision_table(cluster));
  if (clients.empty()) return "";
  constexpr std::size_t named = 4;
  return fmt::format("{} gives every client the nearest region, and the spec says otherwise for {}", provider,
                     text::folded(clients, named));
}

}  // namespace planner::dns
