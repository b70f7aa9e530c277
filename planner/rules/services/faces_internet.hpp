#pragma once
// Says whether the Internet reaches a published port, for the rule port-misread and for the deploy.
#include "planner/base/model/topology.hpp"

namespace planner::rules {

/// Returns true if the layout has a load balancer, or a node with a public address.
bool faces_internet(const model::Topology& topology);

}  // namespace planner::rules
