#pragma once
// A task of a running Swarm, and what its state means. Source: github.com/moby/swarmkit design/task_model.md.
#include <cstdint>
#include <string>

#include "planner/input/live/spec_json.hpp"

namespace planner::live {

/// Groups the states of a task, in the order in which it passes them.
enum class TaskPhase : std::uint8_t {
  unallocated,  // The leader has not given it addresses, so the scheduler does not see it.
  pending,      // It waits for the scheduler.
  preparing,    // It has a node, which has yet to start its container.
  starting,     // The container runs, but has yet to pass its health check.
  running,
  complete,  // The container has exited with 0.
  failed,
  rejected,  // The node could not start it.
  stopped,   // Swarm has stopped it, or given up on its node.
};

/// Times are seconds since 1970, and 0 if the input lacks them.
struct Task {
  std::string id = {};
  std::string service = {};  // the ID of its service; in a table, its name
  std::string node = {};     // the ID of its node; empty if it has none yet
  int slot = 0;              // 0 in a global service
  std::string state = {};    // Docker's word, such as "running"
  std::string desired = {};  // the state that Swarm wants it to have
  std::string error = {};
  std::string image = {};
  std::int64_t age = -1;  // A table shows for how many seconds it has had its state. Other input has -1.
  std::int64_t created = 0;
  int created_nanosecond = 0;             // An update creates several tasks within a second.
  std::int64_t version = 0, changed = 0;  // as those of a node
  std::int64_t started = 0;               // It got its state then.
  std::int64_t forced = 0;                // So many updates with --force came before it.
  std::int64_t iteration = 0;             // It belongs to this run of a job.

  // A snapshot lacks the rest, so only read_swarm sets it.
  SharedSpec json = {};  // its task template
  std::string container = {};
  /// The task has the present settings of its service, and belongs to the present run of a job.
  bool is_current = false;
  bool has_current_placement = false;

  TaskPhase phase() const;
  bool is_running() const { return phase() == TaskPhase::running; }
  bool is_pending() const { return phase() == TaskPhase::pending; }
  bool is_complete() const { return phase() == TaskPhase::complete; }
  /// Returns true if it has failed or was rejected.
  bool has_failed() const { return phase() == TaskPhase::failed || phase() == TaskPhase::rejected; }
  /// Returns true if it has ended by itself.
  bool has_ended() const { return is_complete() || has_failed(); }
  /// Returns true if it was started on its node.
  bool has_run() const;
  /// Returns true if its node has stopped it because of a constraint, which is no fault of the task.
  bool was_evicted() const;
  /// Returns true if the scheduler has looked for a node, and found none.
  bool has_no_suitable_node() const;

  /// Returns true if Swarm wants it to run now. That leaves out jobs, and tasks that wait for a restart delay.
  bool should_run() const { return desired == "running"; }
  /// Returns true if Swarm holds it back, for a restart delay or until the task before it has stopped.
  bool is_held_back() const { return desired == "ready"; }
  /// Returns true if Swarm has decided to stop it or to leave it ended.
  bool is_given_up() const { return desired == "shutdown" || desired == "remove"; }
  /// Returns true if Swarm wants it to keep running, now or later. The task of a job is meant to end.
  bool is_meant_to_run() const { return !is_given_up() && desired != "complete"; }

  /// Returns true if it runs, or is going to.
  bool is_live() const { return phase() <= TaskPhase::running && !is_given_up(); }
  /// Returns true if it is live, and the scheduler has given it room on its node.
  bool is_placed() const { return is_live() && phase() > TaskPhase::pending && !node.empty(); }
};

bool is_newer(const Task& first, const Task& second);

}  // namespace planner::live
