#pragma once
// The iteration order of a Go map. It decides wherever swarmkit's scheduler has no order of its own.
#include <vector>

#include "planner/analysis/placement/random.hpp"

namespace planner::placement {

/// The keys of a map, numbered in the order of insertion, by slot.
struct MapOrder {
  std::vector<int> keys;
  std::vector<int> slots;  // of keys; ascending
  int capacity = 8;
};

/// Inserts `count` keys in the order 0, 1, …
MapOrder map_order(int count, Random& random);

/// Returns where in `keys` the next iteration starts; it wraps around.
int start_of_walk(const MapOrder& order, Random& random);

/// Returns all keys in the order of one iteration.
std::vector<int> walk(const MapOrder& order, Random& random);

}  // namespace planner::placement
