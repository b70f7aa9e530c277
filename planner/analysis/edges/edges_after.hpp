#pragma once
// Which home serves each edge after a failure, and whether the failure breaks a goal on edges.
#include <optional>
#include <vector>

#include "planner/analysis/edges/judge_edges.hpp"
#include "planner/analysis/failure/simulation.hpp"

namespace planner::edges {

struct EdgeAfter {
  EdgeServed served;
  bool up = true;                 // false: the failure takes the edge itself
  std::optional<WayHome> before;  // its way before the failure; nullopt: dark already
};

/// One entry for each edge, in place order.
std::vector<EdgeAfter> edges_after(const model::Cluster& cluster, const failure::Failure& failure);

/// The goals on edges that the spec states. A goal on losses is broken only by a failure that it covers; cuts are not.
std::vector<failure::GoalAfter> edge_goals_after(const model::Cluster& cluster, const failure::Failure& failure);

}  // namespace planner::edges
