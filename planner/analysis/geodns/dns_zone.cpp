#include "planner/analysis/geodns/dns_zone.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/catalogue/data_ports.hpp"
#include "planner/base/docker/address.hpp"

namespace planner::geodns {
namespace {

constexpr std::size_t kServersByDefault = 3;

void add_once(std::vector<std::string>& addresses, const std::string& address) {
  if (std::ranges::find(addresses, address) == addresses.end()) addresses.push_back(address);
}

/// Your own servers answer with addresses, and not with host names.
std::vector<ZoneRegion> regions_by_family(const model::Topology& topology, const Entrances& entrances) {
  std::vector<ZoneRegion> regions;
  for (const Entrance& entrance : entrances.regions) {
    ZoneRegion& region = regions.emplace_back(ZoneRegion{topology.places[entrance.region].id, {}, {}});
    for (const std::string& address : entrance.addresses)
      if (const std::optional<docker::Subnet> parsed = docker::parse_subnet(address))
        add_once(parsed->v4 ? region.v4 : region.v6, address);
    if (region.v4.empty() && region.v6.empty()) return {};  // Either all regions have addresses, or none.
  }
  return regions;
}

std::vector<ZoneRecord> records_of(const model::Cluster& cluster, const std::vector<edges::Endpoint>& endpoints,
                                   const std::vector<ZoneRegion>& regions) {
  std::vector<ZoneRecord> records;
  for (ServedName& served : served_names(cluster, endpoints)) {
    ZoneRecord& record = records.emplace_back(ZoneRecord{std::move(served.name), std::nullopt});
    if (!served.region) continue;
    const auto region = std::ranges::find(regions, cluster.topology.places[*served.region].id, &ZoneRegion::id);
    if (region == regions.end())
      records.pop_back();
    else
      record.region = static_cast<std::size_t>(region - regions.begin());
  }
  return records;
}

/// Those of the spec; else load balancers, in as many regions as possible, first where most clients are.
std::vector<NameServer> servers_of(const model::Cluster& cluster, const DnsZone& zone) {
  std::vector<NameServer> servers;
  std::size_t skipped = 0;  // names that records have
  const auto next_name = [&] {
    for (;; ++skipped)
      if (std::string name = fmt::format("ns{}.{}", servers.size() + skipped + 1, zone.name);
          std::ranges::count(zone.records, name, &ZoneRecord::name) == 0)
        return name;
  };
  for (const std::string& server : cluster.dns->servers) {
    if (docker::parse_subnet(server))
      servers.push_back({next_name(), server, ""});
    else
      servers.push_back({server, "", ""});
  }
  if (!servers.empty()) return servers;
  for (std::size_t i = 0; i < kServersByDefault; ++i)
    for (const std::size_t region : zone.elsewhere) {
      const ZoneRegion& at = zone.regions[region];
      const std::vector<std::string>& addresses = at.v4.empty() ? at.v6 : at.v4;
      if (servers.size() < kServersByDefault && i < addresses.size())
        servers.push_back({next_name(), addresses[i], at.id});
    }
  return servers;
}

}  // namespace

std::vector<ServedName> served_names(const model::Cluster& cluster, const std::vector<edges::Endpoint>& endpoints) {
  std::vector<ServedName> names;
  for (const std::string& name : cluster.dns->names) names.push_back({name, std::nullopt});
  for (const edges::Endpoint& endpoint : endpoints) {
    if (endpoint.kind == edges::EndpointKind::record) continue;
    const bool own = endpoint.kind == edges::EndpointKind::domain;
    const std::string& zone = cluster.dns->zone;
    if (own && endpoint.name != zone && !endpoint.name.ends_with("." + zone)) continue;  // its record is elsewhere
    const std::string& target = own ? endpoint.points_to : endpoint.name;
    ServedName served{own ? endpoint.name : "*" + endpoint.name.substr(endpoint.name.find('.')), std::nullopt};
    if (target != "ID." + zone) served.region = endpoint.answers.front();
    if (std::ranges::find(names, served.name, &ServedName::name) == names.end()) names.push_back(std::move(served));
  }
  return names;
}

PortCheck port_check(const model::Cluster& cluster) {
  const model::HealthCheck& check = cluster.dns->check;
  std::vector<int> published;
  for (const model::Service& service : cluster.services)
    for (const model::PortMapping& port : service.ports)
      if (catalogue::is_port_for_clients(service, port)) published.push_back(*port.published);
  int port = 443;
  if (check.port) {
    port = *check.port;
  } else if (!published.empty() && std::ranges::find(published, 443) == published.end()) {
    port = std::ranges::find(published, 80) == published.end() ? std::ranges::min(published) : 80;
  }
  return {port, port == 443, check.path};
}

std::vector<model::NodeIndex> own_servers(const model::Cluster& cluster) {
  std::vector<model::NodeIndex> nodes;
  if (!cluster.dns) return nodes;
  for (const std::string& server : cluster.dns->servers)
    for (const model::NodeIndex index : cluster.topology.nodes.indices()) {
      const model::Node& node = cluster.topology.nodes[index];
      if (server != node.id && server != node.public_address && server != node.address) continue;
      nodes.push_back(index);
      break;
    }
  return nodes;
}

std::string missing_zone(const model::Cluster& cluster) {
  if (!cluster.dns) return "the spec has no [dns]";
  if (cluster.dns->zone.empty()) return "[dns] names no zone";
  for (const std::string& server : cluster.dns->servers)
    if (server.ends_with("." + cluster.dns->zone))
      return server + " in [dns].servers is inside the zone: give its address";
  if (regions_by_family(cluster.topology, find_entrances(cluster)).empty())
    return "no load balancer has both an address and a region with a location";
  return {};
}

DnsZone make_zone(const model::Cluster& cluster, const DecisionTable& table,
                  const std::vector<edges::Endpoint>& endpoints) {
  DnsZone zone;
  zone.name = cluster.dns->zone;
  zone.regions = regions_by_family(cluster.topology, table.entrances);
  zone.left_out = left_out_words(cluster.topology, table.entrances);
  std::map<std::vector<std::size_t>, std::size_t> known;
  const auto number_of = [&](const Order& choices) {
    std::vector<std::size_t> order;
    for (const Choice& choice : choices.choices) order.push_back(choice.entrance);
    const auto [found, added] = known.emplace(std::move(order), zone.orders.size());
    if (added) zone.orders.push_back(found->first);
    return found->second;
  };
  for (const Row& row : table.rows) zone.countries.emplace_back(row.country, number_of(row.order));
  for (const NetworkRow& row : table.networks) zone.networks.emplace_back(row.name, number_of(row.order));
  zone.elsewhere = table.elsewhere;
  zone.records = records_of(cluster, endpoints, zone.regions);
  zone.servers = servers_of(cluster, zone);
  zone.caa = cluster.dns->caa;
  return zone;
}

}  // namespace planner::geodns
