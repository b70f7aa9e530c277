#pragma once
// Extracts from a large simulated Swarm the few nodes that a rolling update of one service can touch, so that the
// update can be simulated quickly without the rest. A State is the scheduler simulation's record of nodes and tasks.
#include <vector>

#include "planner/analysis/placement/state.hpp"

namespace planner::placement {

/// Holds a small Swarm with one service. It has the nodes that run the service and, from each group of nodes that the
/// spread preferences form, as many of the least loaded eligible nodes as the service has replicas. The scheduler never
/// picks any other node, because it prefers nodes with fewer tasks. Pending tasks of other services are left out.
class Excerpt {
 public:
  /// The service has this index in `state()`.
  static constexpr ServiceIndex kService{};

  /// `whole` is the large Swarm, and `service` is the index in it of the service to update.
  Excerpt(const State& whole, ServiceIndex service);
  Excerpt(const Excerpt&) = delete;
  Excerpt& operator=(const Excerpt&) = delete;

  /// Returns the state of the small Swarm. Copies of the state must not outlive the excerpt.
  const State& state() const { return state_; }

  /// Moves the tasks of the service in `whole` to where they are in `after`, a changed copy of `state()`.
  void apply(const State& after, State& whole) const;

 private:
  ServiceIndex service_;
  std::vector<NodeIndex> nodes_;  // Maps each node of the excerpt to its index in the whole Swarm. The list is sorted.
  Layout layout_;
  State state_;
};

}  // namespace planner::placement
