#pragma once
// The private network between edges and their homes, as plain lists: regions, the links between them, and what each
// single loss takes.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::edges {

/// One direction of a link between two regions.
struct Arc {
  int to = 0;          // region
  int link = -1;       // in Cluster::links; −1: the spec has no links, so every place reaches every other
  int from_zone = -1;  // the zone at which the link ends; −1: any zone of the region
  int to_zone = -1;
  double ms = 0;  // round trip; infinity: unknown
  bool estimated = false;
};

/// A load balancer that answers: a node, an autoscaled pool, or (neither) the managed one of a zone.
struct Entry {
  int region = 0;
  int zone = 0;
  std::optional<model::NodeIndex> node;
  std::optional<model::PoolIndex> pool;
};

/// What goes down together: a failure domain, or one link.
struct Loss {
  std::optional<model::DomainIndex> domain;
  int link = -1;             // in Cluster::links
  std::vector<int> zones;    // those that it takes as a whole; sorted
  std::vector<int> entries;  // sorted
  std::vector<int> relays;   // regions whose relay it takes; sorted
};

struct Edge {
  int region = 0;
  std::vector<int> homes;  // regions, in failover order
  /// With tunnels the way to each home is fixed: the pairs of regions, from and to, along them; sorted.
  std::vector<std::pair<int, int>> tunnels = {};
};

/// Regions, zones, entries and losses are numbered from 0.
struct Network {
  std::vector<model::PlaceIndex> regions;  // by region, in place order
  std::vector<model::PlaceIndex> zones;    // by zone, in place order
  std::vector<int> region_of_zone;
  std::vector<Entry> entries;
  std::vector<std::vector<Arc>> arcs;  // by region; none leads to an edge, because edges pass no traffic on
  std::vector<Edge> edges;
  std::vector<Loss> losses;  // one for each failure domain, in their order, then one for each link
  int first_link_loss = 0;
  std::vector<std::vector<int>> losses_in;  // by region: the losses that take anything of it; sorted
  bool tunnels = false;                     // wireguard.sh joins the regions, and routes packets by its own table
  std::vector<std::optional<model::NodeIndex>> relays;  // if tunnels, by region: links::relay_of
};

Network map_network(const model::Cluster& cluster);

/// Returns whether packets of the edge may go from one region to the next.
bool may_take(const Network& network, const Edge& edge, int from, int to);

/// What the failure of one node takes.
Loss loss_of_node(const Network& network, model::NodeIndex node);

/// "eu.fra", "pop.ams - eu.fra".
std::string name_of(const model::Cluster& cluster, const Loss& loss);

}  // namespace planner::edges
