#pragma once
// The state that the scheduler changes: tasks, and free resources on each node.
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/placement/layout.hpp"
#include "planner/analysis/placement/map_order.hpp"
#include "planner/analysis/placement/task_counts.hpp"

namespace planner::placement {

using TaskIndex = Index<struct Task>;  // into State::tasks

/// A task counts on its node while it is wanted (its desired state is to run). It keeps its resources and ports until
/// it has really stopped, which a dead node cannot report.
struct Task {
  ServiceIndex service{};
  int slot = 0;  // from 1; for a global service: the number of the node
  int version = 0;
  std::optional<NodeIndex> node = {};  // none: pending
  bool wanted = true;
  bool holds = false;
  bool given_up = false;  // pending, of an outdated service version: Swarm no longer tries to place it
};

/// One replica of a service, with changing tasks.
struct Slot {
  int number = 0;
  TaskIndex task{};       // the wanted one, or the last one
  int restarts = 0;       // counted only if the service sets max_attempts
  bool given_up = false;  // the restart policy leaves it empty
};

/// Small, because the scheduler looks at every node for each service.
struct NodeState {
  Status status = Status::ready;
  Availability availability = Availability::active;
  int total = 0;  // wanted tasks of all services
};

/// What the tasks of a node use, and what they leave.
struct NodeUse {
  std::int64_t nano_cpus = 0, memory = 0;  // free
  std::vector<std::int64_t> generic;       // free, in the order of Node::generic
  std::vector<HostPort> ports;             // in use
  std::vector<TaskIndex> tasks;            // read by tasks_on
  std::size_t released = 0;                // of these, the ones that are gone
};

struct ServiceState {
  bool created = false;
  int version = 0;
  int replicas = 0;
  TaskCounts on_node;  // wanted tasks
  /// Tasks of this version that failed on each node in the last five minutes; empty: none.
  IndexedVector<NodeIndex, int> failed;
  std::vector<Slot> slots;  // ascending numbers
  std::string why;          // why tasks are pending, in the engine's words
};

struct Workspace;  // spread_tree.hpp

/// Holds the Workspace of a State. Its content means nothing between two runs of the scheduler, so it is not copied.
class OwnWorkspace {
 public:
  OwnWorkspace() = default;
  OwnWorkspace(const OwnWorkspace& /*other*/) {}
  OwnWorkspace(OwnWorkspace&&) = default;
  OwnWorkspace& operator=(const OwnWorkspace& /*other*/) { return *this; }
  OwnWorkspace& operator=(OwnWorkspace&&) = default;
  ~OwnWorkspace() = default;

  Workspace& get();

 private:
  std::shared_ptr<Workspace> workspace_;
};

struct State {
  const Layout* layout = nullptr;
  Random random{0};
  MapOrder node_order;  // the leader's map of nodes
  IndexedVector<NodeIndex, NodeState> nodes;
  IndexedVector<NodeIndex, NodeUse> uses;
  IndexedVector<ServiceIndex, ServiceState> services;
  IndexedVector<TaskIndex, Task> tasks;
  std::vector<TaskIndex> pending;      // tasks without a node
  std::vector<TaskIndex> preassigned;  // tasks of global services that wait for their node
  bool hung = false;                   // the scheduler is in an endless loop (engines before 28.3)
  bool chose = false;                  // a random order decided between different nodes or branches
  std::int64_t steps = 0;              // nodes and tasks visited
  /// By leaf: no node that may get tasks has fewer. Holds within one run of the scheduler, which only adds tasks.
  std::map<const View*, IndexedVector<BranchIndex, int>> fewest_tasks;
  std::optional<int> unavailable;  // nodes that take no new tasks, once they are counted in such a run
  OwnWorkspace workspace;
};

/// The result takes over the memory of `used`.
State start(const Layout& layout, std::uint64_t seed, State used = {});

/// Assigns the task to the node, which reserves its resources.
void assign(State& state, TaskIndex task, NodeIndex node);

/// The task is no longer wanted: it stops counting, but keeps its resources.
void abandon(State& state, TaskIndex task);

/// The task has stopped and frees its resources.
void release(State& state, TaskIndex task);

/// The tasks that use resources of the node, oldest first.
std::vector<TaskIndex> tasks_on(const State& state, NodeIndex node);

/// Running, as far as Swarm knows: wanted, and on a node.
bool runs(const Task& task);

/// Ignores free resources.
inline bool takes_tasks(const State& state, const View& view, NodeIndex node) {
  return view.constraint[node] && view.platform[node] && state.nodes[node].status == Status::ready &&
         state.nodes[node].availability == Availability::active;
}

}  // namespace planner::placement
