#pragma once
// Maps places to the sites, parts and links of a Routing, and back.
#include <span>
#include <vector>

#include "planner/analysis/links/routing.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// Regions of the Swarm are sites, their zones parts; edges are left out.
struct SiteMap {
  Routing routing;                                      // without links if the spec has none
  std::vector<model::PlaceIndex> site_places;           // the region of each site, in place order
  std::vector<model::PlaceIndex> part_places;           // the zone of each part, in place order
  IndexedVector<model::PlaceIndex, int> site_of_place;  // by place: region and everything inside it; −1: none
  IndexedVector<model::PlaceIndex, int> part_of_place;  // by place: of a zone or rack; −1: none
  std::vector<std::size_t> link_of;  // by routing link: index in Cluster::links; links inside one site and links of
                                     // edges are left out those of edges are no routing between sites
};

/// `managers`: from model::managers_of.
SiteMap map_sites(const model::Cluster& cluster, std::span<const model::NodeIndex> managers);

/// The parts that go down with a domain, sorted: those of a place, or those that a declared domain contains completely.
std::vector<int> parts_down(const SiteMap& map, const model::Topology& topology, const model::FailureDomain& domain);

/// The parts inside a place, sorted.
std::vector<int> parts_inside(const SiteMap& map, const model::Topology& topology, model::PlaceIndex place);

}  // namespace planner::links
