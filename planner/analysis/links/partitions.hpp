#pragma once
// Weak points of the private routing: single points of failure, and minimal sets whose loss leaves no majority.
#include <cstdint>
#include <vector>

#include "planner/analysis/links/partition_cuts.hpp"
#include "planner/analysis/links/routing.hpp"

namespace planner::links {

/// Links and sites whose loss alone partitions the others, whether or not the quorum survives.
struct SinglePartings {
  std::vector<int> articulation;  // sites that partition the others; sorted by id
  std::vector<int> bridges;       // links; sorted by name
  bool bridges_complete = true;   // false: a limit was reached; there may be more links with several joins
};

SinglePartings single_partings(const Routing& routing, const RoutingNames& names, std::int64_t steps = kPartitionSteps);

struct Partitions {
  SinglePartings single;
  PartitionCuts link_cuts;
  PartitionCuts mixed_cuts;
};

/// The limits apply to each of the three searches.
Partitions find_partitions(const Routing& routing, const RoutingNames& names, const CutLimits& limits = {});

}  // namespace planner::links
