#pragma once
// How sure it is that a client gets the region with the shortest way.
#include "planner/analysis/geodns/decision_table.hpp"

namespace planner::geodns {

/// False if the nearest region may be another one: for a part of the country, or because the second is hardly farther,
/// and distance is not latency.
bool is_sure(const Order& order);

}  // namespace planner::geodns
