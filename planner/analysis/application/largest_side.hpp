#pragma once
// How many members of a quorum still reach each other after a partition.
#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

struct LargestSide {
  int at_worst = 0;
  int at_best = 0;
};

/// Over the placements: the most members that one member reaches, itself included. `loss` must have a partition.
/// Leaves out members that have no host.
LargestSide largest_side(const Application& application, const Part& part, const HostLoss& loss);

}  // namespace planner::application
