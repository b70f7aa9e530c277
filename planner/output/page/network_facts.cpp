// Writes the links, the edges and the DNS answers as JSON for the page's script. See page_types.js.
#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/edges/network.hpp"
#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/output/page/page_parts.hpp"

namespace planner::page {
namespace {

/// Encodes the host or place whose loss takes a load balancer down: a host as its index, and a place p as -1 - p.
struct Holders {
  std::map<model::PoolIndex, int> of_pool;

  explicit Holders(const application::Application& application) {
    for (const application::HostIndex index : application.hosts.indices())
      if (const application::MemberHost& host = application.hosts[index]; host.pool && !host.node)
        of_pool.emplace(*host.pool, index.value());
  }
  int of(std::optional<model::NodeIndex> node, std::optional<model::PoolIndex> pool, model::PlaceIndex place) const {
    return node ? node->value() : pool ? of_pool.at(*pool) : -1 - place.value();
  }
};

/// A link between whole regions is just the number of its other end, because a full mesh has very many.
Json arc_facts(const edges::Network& network, const std::vector<edges::Arc>& arcs) {
  const auto zone = [&](int number) { return number < 0 ? -1 : network.zones[at(number)].value(); };
  Json json = Json::array();
  for (const edges::Arc& arc : arcs)
    json.push_back(arc.from_zone < 0 && arc.to_zone < 0
                       ? Json(arc.to)
                       : Json(std::vector{arc.to, zone(arc.from_zone), zone(arc.to_zone)}));
  return json;
}

/// Returns the next hop through the tunnels for each region and destination, or -1 if there is no route.
std::vector<std::vector<int>> next_regions(const model::Cluster& cluster, std::size_t regions) {
  std::vector<std::vector<int>> next(regions, std::vector<int>(regions, -1));
  for (const links::TunnelWay& route : links::tunnel_ways(cluster).ways)
    for (const int to : route.to) next[at(route.from)][at(to)] = route.through;
  return next;
}

void add_regions(const model::Cluster& cluster, const Holders& holders, Json& json) {
  const edges::Network network = edges::map_network(cluster);
  const bool linked = !cluster.links.empty();
  std::vector<std::vector<int>> balancers(network.regions.size());
  for (const edges::Entry& entry : network.entries)
    balancers[at(entry.region)].push_back(holders.of(entry.node, entry.pool, network.zones[at(entry.zone)]));
  for (std::size_t i = 0; i < network.regions.size(); ++i) {
    const model::Place& place = cluster.topology.places[network.regions[i]];
    std::vector<int> zones;
    for (const model::PlaceIndex zone : place.children) zones.push_back(zone.value());
    json["regions"].push_back({{"place", network.regions[i].value()},
                               {"edge", place.edge},
                               {"zones", zones},
                               {"balancers", balancers[i]},
                               {"relay", network.tunnels && network.relays[i] ? network.relays[i]->value() : -1},
                               {"arcs", linked || place.edge ? arc_facts(network, network.arcs[i]) : Json::array()}});
  }
  for (const edges::Edge& edge : network.edges) {
    json["edges"].push_back({{"region", edge.region}, {"homes", edge.homes}, {"hops", edge.tunnels}});
    const model::PlaceIndex place = network.regions[at(edge.region)];
    json["edgeNames"][std::to_string(place.value())] = cluster.topology.places[place].id;
  }
  json["tunnels"] = network.tunnels;
  if (linked && links::has_tunnels(cluster)) json["next"] = next_regions(cluster, network.regions.size());
}

/// Clients that get the same regions in the same order are one entry.
Json dns_facts(const model::Cluster& cluster, const geodns::DecisionTable& table, const Holders& holders) {
  std::map<model::PlaceIndex, std::vector<int>> balancers;
  for (const geodns::Balancer& each : geodns::serving_balancers(cluster))
    balancers[each.region].push_back(holders.of(each.node, each.pool, each.place));
  std::map<std::vector<std::size_t>, double> users;
  for (const geodns::Clients& clients : geodns::clients_of(cluster, table)) {
    std::vector<std::size_t> order;
    for (const geodns::Choice& choice : clients.order.choices) order.push_back(choice.entrance);
    users[order] += clients.users;
  }
  Json json = {{"dropsDarkEdges", geodns::check_reaches_home(cluster)},
               {"entrances", Json::array()},
               {"clients", Json::array()}};
  for (const geodns::Entrance& entrance : table.entrances.regions)
    json["entrances"].push_back({{"place", entrance.region.value()}, {"balancers", balancers[entrance.region]}});
  for (const auto& [order, share] : users) json["clients"].push_back({{"users", share}, {"order", order}});
  return json;
}

Json client_path_facts(const application::Application& application) {
  const auto& paths = application::find_part(application, application::PartKind::entry)->client_paths;
  if (!paths) return nullptr;
  const auto numbers = [](const auto& indices) {
    Json json = Json::array();
    for (const auto index : indices) json.push_back(index.value());
    return json;
  };
  return {{"edges", numbers(paths->edges)},
          {"dropsEdges", paths->drops_edges},
          {"needed", numbers(paths->needed)},
          {"failsOver", paths->fails_over},
          {"nameServers", numbers(paths->name_servers)}};
}

}  // namespace

void add_network_facts(const rules::Facts& facts, Json& json) {
  const model::Cluster& cluster = facts.cluster;
  const Holders holders(facts.application);
  json["linked"] = !cluster.links.empty();
  json["tunnels"] = false;
  json["edgeNames"] = Json::object();
  for (const char* list : {"regions", "edges", "next"}) json[list] = Json::array();
  if (!cluster.links.empty() || std::ranges::any_of(cluster.topology.places, &model::Place::edge))
    add_regions(cluster, holders, json);
  json["clientPaths"] = client_path_facts(facts.application);
  const bool answers = facts.dns && !facts.dns->entrances.regions.empty();
  json["dns"] = answers ? dns_facts(cluster, *facts.dns, holders) : Json(nullptr);
}

}  // namespace planner::page
