#pragma once
// Where the routing mesh takes the requests that arrive at the load balancers of a Swarm.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::edges {

struct MeshTraffic {
  std::string service;
  std::vector<model::PlaceIndex> regions;  // where its tasks may run; sorted
  double leaves_zone = 0;  // 0 … 1 of its requests: they run in another zone than their load balancer's
  double leaves_region = 0;
};

/// An estimate for each of the spec's services that publishes a port through the mesh and has a node.
std::vector<MeshTraffic> mesh_traffic(const model::Cluster& cluster, const stackfile::Stack& stack);

}  // namespace planner::edges
