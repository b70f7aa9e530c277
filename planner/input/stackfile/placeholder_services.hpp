#pragma once
// Placeholder services for a spec without services, so that its stack can be deployed.
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/base/model/topology.hpp"

namespace planner::stackfile {

/// `loadbalancer`: Traefik on every load-balancer node (or every worker, or every manager), with ports 80 and 443 of
/// the node. It needs no Docker socket, which only managers have: a fixed route leads to `app`, port 80. `app`: an
/// image chosen at deploy time, one replica in each zone, at least two.
std::vector<model::Service> placeholder_services(const model::Topology& topology);

}  // namespace planner::stackfile
