#pragma once
// Decides whether all tasks of all services can be placed.
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace planner::capacity {

/// The amount of a resource whose size is not stated.
constexpr std::int64_t kUnbounded = std::numeric_limits<std::int64_t>::max();

/// Amounts by resource: 10^-9 CPUs, bytes, or pieces of a generic resource.
using Amounts = std::vector<std::int64_t>;

/// The tasks of one service, which are all equal.
struct TaskKind {
  bool global = false;     // one task on each node that the service may use; `count` is unused
  std::int64_t count = 0;  // at least 0
  Amounts needs;           // reserved by each task
  std::vector<int> ports;  // host ports that each task takes; sorted
  std::optional<std::int64_t> most_per_node;
};

/// Equivalent nodes.
struct NodeKind {
  std::int64_t count = 0;
  Amounts has;
  std::vector<bool> may;  // by kind of task: role, availability, constraints and architecture allow it
};

struct FitQuestion {
  std::vector<TaskKind> tasks;
  std::vector<NodeKind> nodes;
};

enum class Fits { yes, no, unknown };

/// Why tasks do not fit: they need more than their nodes have.
struct Shortage {
  enum class Kind {
    alone,      // one service has more tasks than its nodes can take; in tasks
    resource,   // services together reserve more of a resource than there is; in its unit
    port,       // services together need a port on more nodes than there are; in tasks
    packing,    // there is enough of each resource, but no placement works: all were tried; no amounts
    addresses,  // a network has too few for its tasks, services and nodes; never from judge_fit
  };
  Kind kind = Kind::alone;
  int index = 0;                      // resource, port or network
  std::vector<int> tasks;             // kinds of task, ascending
  std::int64_t wanted = 0;            // needed by these tasks
  std::int64_t held = 0;              // the most that the nodes can provide
  std::vector<std::int64_t> held_by;  // `held` by kind of node
};

/// Equal nodes with equal tasks.
struct Packed {
  int kind = 0;  // of node
  std::int64_t nodes = 0;
  std::vector<std::pair<int, std::int64_t>> tasks;  // kind of task, number per node; without global services
};

struct Fit {
  Fits fits = Fits::unknown;
  std::vector<Shortage> shortages;  // set if they do not fit
  std::vector<Packed> witness;      // a complete placement, set if they fit
};

/// One step checks one group of equal nodes.
constexpr std::int64_t kFitSteps = 400'000;

/// `yes` and `no` are proved; `unknown` means that the steps ran out.
Fit judge_fit(const FitQuestion& question, std::int64_t steps = kFitSteps);

}  // namespace planner::capacity
