#pragma once
// Goals on edges: whether each edge is still served after a number of losses, and how far its home may be.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/edges/network.hpp"

namespace planner::edges {

/// One step is one search for a way.
constexpr std::int64_t kEdgeGoalSteps = 100'000;

/// The answer to one of Goals::edges.
struct EdgeGoalJudged {
  bool met = true;
  bool proved = true;                  // false: a limit ended the search, and no loss was found that breaks the goal
  std::vector<std::string> lost = {};  // domains or nodes whose loss breaks it
  std::vector<model::PlaceIndex> dark = {};  // the edges that this leaves dark
  int homes = 0;  // if at most as many as may be lost: an edge in `dark` has no more homes, so no link can help; else 0
};

/// The answer to Goals::edge_rtt.
struct EdgeRttJudged {
  double allowed_ms = 0;
  double found_ms = 0;                          // of the farthest edge
  std::optional<model::PlaceIndex> edge, home;  // nullopt: no round trip is known
  bool estimated = false;
  int unknown = 0;                 // edges that are served at an unknown distance
  std::optional<double> light_ms;  // if even light in a straight fibre to the nearest region takes longer than allowed

  bool met() const { return found_ms <= allowed_ms; }
};

std::vector<EdgeGoalJudged> judge_edge_goals(const model::Cluster& cluster, const Network& network,
                                             std::int64_t steps = kEdgeGoalSteps);

/// nullopt: the spec has no such goal.
std::optional<EdgeRttJudged> judge_edge_rtt(const model::Cluster& cluster, const Network& network);

}  // namespace planner::edges
