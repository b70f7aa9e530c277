#pragma once
// Narrows the search for the largest stop: says which nodes can matter to the application, and which are alike.
#include <vector>

#include "planner/analysis/stops/stop_check.hpp"

namespace planner::stops {

class StopCandidates {
 public:
  /// `stop_check` must outlive this object.
  explicit StopCandidates(const StopCheck& stop_check);

  const StopCheck& check;

  /// Returns true if stopping it can matter to a part.
  bool matters(model::PlaceIndex place) const;
  bool matters(model::NodeIndex node) const { return matters_.nodes[node]; }
  bool matters(model::PoolIndex pool) const { return matters_.pools[pool]; }

  /// Nodes that differ in these numbers are not interchangeable.
  const std::vector<int>& traits_of(model::NodeIndex node) const { return traits_[node]; }

  /// Goes through the nodes and returns those that can stop together, on top of `stopped`, without taking a member that
  /// a part is known to need. Nothing else is checked.
  std::vector<model::NodeIndex> sparing_last_tasks(const capacity::Stopped& stopped,
                                                   const std::vector<model::NodeIndex>& nodes) const;

  const capacity::Stopped& before() const { return check.reserves().before(); }
  /// Asks the check about `stopped`, which must include before().
  bool may_stop(const capacity::Stopped& stopped, bool goals) const;
  /// The searches assume that every subset of a safe stop is safe. Returns true if that may be wrong, so that they
  /// cannot prove their result the largest.
  bool is_undecided() const;

 private:
  void mark(const application::MemberHost& host, int trait);

  capacity::Stopped matters_;
  IndexedVector<model::NodeIndex, std::vector<int>> traits_;
};

}  // namespace planner::stops
