#pragma once
// Applies one failure to a cluster: surviving nodes, quorum, possible leaders, goals.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/analysis/application/lost_data.hpp"
#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/application/workers.hpp"
#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/failure/swarm_sides.hpp"

namespace planner::failure {

struct QuorumAfter {
  int managers = 0;  // members of the Raft group, dead ones included
  int majority = 0;
  int up = 0;
  int left = 0;              // managers up on the side with most of them
  std::optional<int> spare;  // left − majority; nullopt if negative
  bool kept = true;
  std::vector<model::NodeIndex> leaders;     // managers that can lead, in node order
  std::vector<UnderLeaders> by_leader = {};  // after a cut that leaves places connected through a third
};

struct PlaceAfter {
  model::PlaceIndex place{};
  model::RoleCounts before, left;
};

struct GoalAfter {
  std::string goal;  // "survive.region", "survive_together", "commit_latency"
  bool met = true;   // this failure did not break the goal
  std::string why;   // the reason if not met
};

struct DataQuorumAfter {
  std::string id;
  int members = 0;
  int left = 0;  // that are up and reach each other; with the worst placement where Swarm chooses the nodes
  int needs = 0;
  bool kept = true;      // also if Swarm restarts enough members elsewhere, with their data
  std::size_t part = 0;  // index in Application::parts and Simulation::parts
};

struct Simulation {
  FailureQuestion asked;
  std::optional<QuorumAfter> quorum;  // nullopt if the plan is decentralized or has no manager
  model::RoleCounts nodes;            // nodes of the whole spec that are up, on any side
  model::RoleCounts drained;          // how many of `nodes` the question drains
  std::vector<Side> sides;            // more than one if the Swarm is partitioned
  std::vector<PlaceAfter> places;     // every group, region, zone and rack
  std::vector<GoalAfter> goals;
  // add_application fills in these.
  std::vector<application::Outcome> parts = {};                      // in the order of Application::parts
  std::vector<std::optional<application::DataLost>> data_lost = {};  // for each of these; nullopt: it has no data
  std::vector<DataQuorumAfter> quorums = {};                         // those that are checked
  application::ApplicationAfter application = {};
  std::vector<std::vector<const application::Part*>> blocked_by = {};  // as `parts`: what each uses, and stops
  std::optional<application::HeartbeatRisk> heartbeat_risk = {};
  int workers = 0;  // that run tasks before the failure
  application::WorkersLeft workers_left = {};

  /// True if the managers keep their quorum, no part of the application stops, and no goal is broken.
  bool holds() const;
};

Simulation simulate_failure(const model::Cluster& cluster, const FailureQuestion& question, const Failure& failure);

}  // namespace planner::failure
