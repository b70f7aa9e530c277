#pragma once
// Places that may have managers, for rules that count them.
#include <vector>

#include "planner/base/model/topology.hpp"

namespace planner::rules {

/// Places of the level outside edges, in the order of the topology.
std::vector<model::PlaceIndex> sites_of(const model::Topology& topology, model::Level level);

/// It holds a manager and no node that takes tasks: it is there for its vote alone.
bool is_witness(const model::Topology& topology, const model::Place& place);

const model::Place& place_at(const model::Topology& topology, model::PlaceIndex index);

}  // namespace planner::rules
