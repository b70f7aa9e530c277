#pragma once
// Machines that get requests, while the spec does not say how many they carry.
#include <vector>

#include "planner/analysis/geodns/region_load.hpp"

namespace planner::geodns {

struct UnstatedLoad {
  std::vector<model::PlaceIndex> regions;  // some load balancer there does not say it; in place order
  bool hosts = false;                      // some worker or service host does not

  bool any() const { return hosts || !regions.empty(); }
};

/// `judged`: of the same cluster. Returns nothing if the spec does not say how many requests there are.
UnstatedLoad find_unstated_load(const model::Cluster& cluster, const LoadJudged& judged);

}  // namespace planner::geodns
