#pragma once
// Judges a user's stack file on a layout: the nodes on which its services may run, and whether their tasks fit.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::capacity {

using RoomRun = stackfile::NodeRange;

struct StackRoom {
  bool known = true;                   // false if a constraint has a variable without a default, or is malformed
  bool may_grow = false;               // an autoscaling pool also meets the constraints
  std::int64_t nodes = 0;              // active nodes that meet all constraints
  bool on_manager = false;             // one of them is a manager
  std::int64_t up = 0;                 // those of them that are up; of a spec all
  std::int64_t drained = 0;            // drained or paused nodes that meet them
  bool paused = false;                 // some of these are paused
  double most_cpus = 0;                // of one active node; infinite if a node's are not stated
  std::optional<std::size_t> unmet{};  // the first constraint that no node meets, including drained ones
  std::vector<RoomRun> runs{};         // the active nodes
  // The smallest domain (node, place or declared domain) that contains all of these nodes but not the whole Swarm.
  std::string sole{};
  std::string sole_level{};         // "node", "zone", "provider"
  bool answered_elsewhere = false;  // another service of the file has the same network name and survives its loss
};

/// Returns one entry per service. Assumes that constraints which a spec cannot decide (node.id, engine.labels …) are
/// met.
std::vector<StackRoom> rooms_of(const model::Topology& topology, const std::vector<model::Service>& services);

/// Counts the nodes that are in both lists, which are in the order of the nodes.
std::int64_t common_nodes(const std::vector<RoomRun>& one, const std::vector<RoomRun>& other);

/// "only drained nodes meet its constraints, and drained nodes take no task"
std::string only_idle_nodes(const StackRoom& room);

struct StackOnLayout {
  std::vector<StackRoom> rooms;      // by service of the file
  stackfile::Stack stack;            // the services as the scheduler considers them; in the same order
  std::optional<Capacity> capacity;  // nullopt if the layout is too large to judge
};

/// Assumes that no other stack runs on the layout. `cluster` must be centralized and have nodes.
StackOnLayout judge_stack(const model::Cluster& cluster, const stackfile::StackFile& file);

}  // namespace planner::capacity
