#pragma once
// What constraints can ask of a node in a dump.
#include "planner/base/docker/node_match.hpp"
#include "planner/input/live/dump.hpp"

namespace planner::live {

docker::NodeAttributes attributes_of(const DumpedNode& node);

}  // namespace planner::live
