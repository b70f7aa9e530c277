#pragma once
// What edges reach: their homes, by how many separate ways, and what is left of that after each single loss.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/edges/edge_goals.hpp"
#include "planner/analysis/edges/way_home.hpp"

namespace planner::edges {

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
