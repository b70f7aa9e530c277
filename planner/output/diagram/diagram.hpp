#pragma once
// What a diagram shows, whatever its format: the layout with its counts, what is down, who serves then, and who
// needs whom.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/edges/edges_after.hpp"
#include "planner/analysis/failure/simulation.hpp"
#include "planner/analysis/geodns/region_load.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/output/diagram/part_graph.hpp"
#include "planner/output/diagram/residents.hpp"

namespace planner::diagram {

/// A place with all inside it, or a declared domain.
struct Shown {
  model::RoleCounts nodes;
  model::RoleCounts up;  // those that the failure leaves
  bool down = false;     // the failure takes all of it
  bool fatal = false;    // its loss alone stops the Swarm, which works; only without a failure
};

struct Declared {
  model::DomainIndex domain{};
  Shown shown;
  std::string stops = {};  // "losing provider.a stops db"; may be empty
};

/// The links between two regions, as one.
struct Connection {
  model::PlaceIndex from{};  // the region that comes first in the spec
  model::PlaceIndex to{};
  std::optional<double> rtt_ms;  // nullopt: unknown
  bool estimated = false;        // from coordinates
  bool up = true;
};

struct Diagram {
  const model::Cluster& cluster;
  std::string headline;             // "12 managers: 7 needed, 5 may be down. 100 nodes."
  std::vector<std::string> failed;  // names in full; empty: nothing fails
  bool quorum_lost = false;
  IndexedVector<model::PlaceIndex, Shown> places;
  std::vector<Declared> declared;                        // in domain order
  std::vector<Connection> connections;                   // by `from`, then by `to`
  std::vector<edges::EdgeAfter> edges;                   // in place order
  geodns::Load load = {}, load_before = {};              // empty without [dns]
  std::vector<Resident> residents = {};                  // by place
  std::string stopped = {};                              // "etcd and db stop."; empty if no other part does
  PartGraph graph = {};                                  // all that is drawn if the cluster has no layout
  /// Each sentence says which parts stop with the place, or with one of its nodes.
  std::vector<std::pair<model::PlaceIndex, std::string>> weak_places = {};
};

/// Keeps a reference to the cluster. `quorum` says which losses stop the Swarm; null: unknown.
Diagram make_diagram(const model::Cluster& cluster, const quorum::Quorum* quorum,
                     const application::Application& application, const application::Verdict& verdict,
                     const failure::FailureReading& failure);
Diagram make_diagram(const model::Cluster& cluster, const quorum::Quorum* quorum,
                     const application::Application& application, const application::Verdict& verdict);

/// The innermost level down to which a layout has at most `most` places. The outermost level is always drawn.
model::Level readable_depth(const model::Topology& topology, int most);

/// Something outside the layout that requests pass: GeoDNS, "www.cdn.example, TTL 60 s".
struct Station {
  std::string title;
  std::string words;  // may be empty
};

struct Surroundings {
  std::vector<Station> before;  // users and how they find a load balancer, in order; empty without [dns]
  std::vector<Station> behind;  // database and storage that all regions share; empty if the spec does not state them
};

Surroundings surroundings_of(const model::Cluster& cluster);

/// True for an edge, and for a group of edges: they reach the shared database and storage through their homes.
bool only_edges(const model::Topology& topology, model::PlaceIndex place);

}  // namespace planner::diagram
