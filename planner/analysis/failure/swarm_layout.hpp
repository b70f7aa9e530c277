#pragma once
// Converts a spec to the scheduler's view: every node with its planned labels, every deployed service, and the nodes
// that a failure takes.
#include <vector>

#include "planner/analysis/failure/simulation.hpp"
#include "planner/analysis/placement/layout.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::failure {

struct SwarmLayout {
  placement::Layout layout;                   // its nodes' `zone` is an index into `zones`
  std::vector<model::PlaceIndex> zones;       // every zone that has a node, in place order
  std::vector<placement::NodeIndex> down;     // dead, or unreachable for the leader
  std::vector<placement::NodeIndex> drained;  // and not down
  std::vector<placement::NodeIndex> dead;     // the nodes of `down` that are dead; all of them if nothing is cut
  /// Of a running Swarm: a node for each task of the service. Empty: the stack is still to be deployed.
  IndexedVector<placement::ServiceIndex, std::vector<placement::NodeIndex>> running = {};
  /// For each of those tasks whose node is up, the restarts that its slot has used.
  IndexedVector<placement::ServiceIndex, std::vector<int>> restarts = {};
  /// Its tasks are members of a data quorum, so it is never updated to spread them. Empty: there is no such service.
  IndexedVector<placement::ServiceIndex, bool> votes = {};
};

/// Autoscaling pools have their minimum number of nodes. CPUs and memory that the spec leaves out are unlimited; a
/// node.id, engine label or platform that it leaves out matches every constraint.
SwarmLayout swarm_layout(const model::Cluster& cluster, const stackfile::Stack& stack, const Failure& failure,
                         const Simulation& simulation);

}  // namespace planner::failure
