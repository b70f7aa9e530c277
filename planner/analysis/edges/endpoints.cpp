// The two kinds of names in the document: ID.REGION.DOMAIN runs in the home region, ID.DOMAIN at the nearest edge, or
// in a region that is nearer still. Source: https://appwrite.io/docs/products/network/endpoints
#include "planner/analysis/edges/endpoints.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/analysis/edges/outage.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::edges {
namespace {

/// Certificates take letters, digits and inner hyphens: "us.N_y-" becomes "us-n-y".
std::string host_label(const std::string& name) {
  std::string label = text::lower_case(name);
  std::ranges::replace_if(
      label, [](char c) { return !text::is_ascii_alnum(c); }, '-');
  return label.substr(0, label.find_last_not_of('-') + 1);
}

/// The region's own name; with its group where two regions share the name: "west", "us-west".
std::string label_of(const model::Topology& topology, const model::Place& region) {
  const auto same = std::ranges::count_if(topology.places, [&](const model::Place& place) {
    return place.level == model::Level::region && !place.edge && host_label(place.name) == host_label(region.name);
  });
  return host_label(same == 1 ? region.name : region.id);
}

bool lies_in_zone(std::string_view name, std::string_view zone) {
  return name == zone ||
         (name.size() > zone.size() && name.ends_with(zone) && name[name.size() - zone.size() - 1] == '.');
}

/// Those with a load balancer.
std::vector<model::PlaceIndex> answering(const model::Topology& topology, const Network& network, bool edges) {
  const Outage nothing(network, topology);
  std::vector<model::PlaceIndex> regions;
  for (std::size_t i = 0; i < network.regions.size(); ++i)
    if (topology.places[network.regions[i]].edge == edges && nothing.serves(static_cast<int>(i), static_cast<int>(i)))
      regions.push_back(network.regions[i]);
  return regions;
}

std::vector<model::PlaceIndex> joined(std::vector<model::PlaceIndex> places,
                                      const std::vector<model::PlaceIndex>& more) {
  places.insert(places.end(), more.begin(), more.end());
  std::ranges::sort(places);
  places.erase(std::unique(places.begin(), places.end()), places.end());
  return places;
}

/// Without a service at the edges every request to one goes on to a home region.
std::vector<model::PlaceIndex> where_nearest_run(const model::Cluster& cluster,
                                                 const std::vector<model::PlaceIndex>& edges,
                                                 const std::vector<model::PlaceIndex>& regions) {
  if (std::ranges::any_of(cluster.services, &model::Service::edge)) return joined(edges, regions);
  std::vector<model::PlaceIndex> homes = regions;
  for (const model::PlaceIndex edge : edges) homes = joined(std::move(homes), cluster.topology.places[edge].home);
  return homes;
}

}  // namespace

std::string_view name_of(EndpointKind kind) {
  switch (kind) {
    case EndpointKind::region: return "region";
    case EndpointKind::nearest: return "nearest";
    case EndpointKind::record: return "record";
    case EndpointKind::domain: break;
  }
  return "domain";
}

std::string certificate_for(std::string_view name, std::string_view zone) {
  const std::size_t dot = name.find('.');
  if (name == zone || !lies_in_zone(name, zone) || dot == std::string_view::npos) return std::string(name);
  return fmt::format("*{}", name.substr(dot));
}

std::vector<Endpoint> endpoints_of(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  if (!cluster.dns || cluster.dns->zone.empty() || std::ranges::none_of(topology.places, &model::Place::edge))
    return {};
  const Network network = map_network(cluster);
  const std::vector<model::PlaceIndex> edges = answering(topology, network, true);
  const std::string& zone = cluster.dns->zone;
  const std::vector<model::PlaceIndex> regions = answering(topology, network, false);
  const std::vector<model::PlaceIndex> nearest = joined(edges, regions);  // DNS gives whichever is the nearest
  const std::vector<model::PlaceIndex> runs_in = where_nearest_run(cluster, edges, regions);
  const bool several = nearest.size() > 1;
  std::vector<Endpoint> endpoints;
  const auto add = [&](Endpoint endpoint) {
    endpoint.certificate = certificate_for(endpoint.name, zone);
    endpoints.push_back(std::move(endpoint));
  };
  if (!edges.empty()) add({EndpointKind::nearest, "ID." + zone, nearest, runs_in, "", several});
  for (const model::PlaceIndex region : regions)
    add({EndpointKind::region,
         fmt::format("ID.{}.{}", label_of(topology, topology.places[region]), zone),
         {region},
         {region},
         "",
         false});
  for (const std::string& name : cluster.dns->names) add({EndpointKind::record, name, nearest, runs_in, "", several});
  const auto leads_to = [](const Endpoint& endpoint, const model::OwnDomain& domain) {
    return domain.region ? endpoint.kind == EndpointKind::region && endpoint.answers.front() == *domain.region
                         : endpoint.kind == EndpointKind::nearest;
  };
  for (const model::OwnDomain& domain : cluster.dns->domains) {
    const auto target =
        std::ranges::find_if(endpoints, [&](const Endpoint& endpoint) { return leads_to(endpoint, domain); });
    if (target == endpoints.end()) continue;  // nothing answers there
    Endpoint own = *target;
    own.kind = EndpointKind::domain;
    own.points_to = std::exchange(own.name, domain.name);
    add(std::move(own));
  }
  return endpoints;
}

void follow_mesh(std::vector<Endpoint>& endpoints, const std::vector<MeshTraffic>& mesh) {
  std::vector<model::PlaceIndex> regions;
  for (const MeshTraffic& service : mesh) regions = joined(std::move(regions), service.regions);
  for (Endpoint& endpoint : endpoints) endpoint.runs_in = joined(std::move(endpoint.runs_in), regions);
}

}  // namespace planner::edges
