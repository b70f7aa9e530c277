#pragma once
// What edges reach: their homes, by how many separate ways, what is left of that after each single loss, and whether
// the goals on edges are met.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/edges/network.hpp"
#include "planner/analysis/edges/way_home.hpp"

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

struct EdgeReach {
  model::PlaceIndex edge{};
  std::vector<WayHome> homes;       // those that serve and can be reached, in failover order; the first one serves
  int ways = 0;                     // the most that share no link, region, zone or declared domain
  int ways_at_most = 0;             // more than `ways` if a limit ended the search
  std::vector<std::string> shared;  // what all ways share, where `ways` is 1: "eu.fra", "pop.ams - eu.fra"
  std::vector<model::PlaceIndex> without_entry = {};  // homes without a load balancer
};

struct EdgeServed {
  model::PlaceIndex edge{};
  std::optional<WayHome> way;  // nullopt: dark
};

/// What one loss changes. Edges that go down themselves are left out.
struct EdgeLoss {
  std::string id;                   // "eu.fra", "pop.ams - eu.fra"
  std::string level;                // of the domain; "link"
  std::vector<EdgeServed> changed;  // in place order
};

struct Edges {
  std::vector<EdgeReach> edges;       // in place order
  std::vector<EdgeLoss> losses;       // those that change anything: failure domains in their order, then links
  std::vector<EdgeGoalJudged> goals;  // in the order of Goals::edges
  std::optional<EdgeRttJudged> rtt;   // nullopt: no such goal
};

/// Judges each edge, and each single loss of a failure domain or link. Returns nothing if the spec has no edge.
Edges judge_edges(const model::Cluster& cluster);

}  // namespace planner::edges
