#pragma once
// Finds the most workers and load balancers that may be stopped together.
#include <cstdint>
#include <vector>

#include "planner/analysis/failure/service_needs.hpp"

namespace planner::failure {

struct OthersStopped {
  std::vector<model::NodeIndex> nodes;  // in node order
  int at_most = 0;                      // upper bound; equals the number of `nodes` if that is proved optimal
};

/// Applies in addition to `stopped`. One step tries one set.
OthersStopped stop_others(const model::Cluster& cluster, ServiceNeeds& needs, const capacity::Stopped& stopped,
                          bool goals, std::int64_t steps);

}  // namespace planner::failure
