#pragma once
// Judges whether every task has a place while nodes are stopped, and after a further loss.
#include <map>
#include <optional>
#include <span>

#include "planner/analysis/capacity/capacity_model.hpp"

namespace planner::capacity {

/// True for stopped nodes and stopped autoscaled pools.
struct Stopped {
  IndexedVector<model::NodeIndex, bool> nodes;
  IndexedVector<model::PoolIndex, bool> pools;
  std::vector<model::PlaceIndex> places = {};  // stopped as a whole, with the members of data quorums outside the stack
};

/// Judges many sets for one layout. Remembers the answers.
class RoomLeft {
 public:
  /// Keeps references to the topology and to the stack of the model.
  RoomLeft(const model::Topology& topology, const CapacityModel& model);

  /// Returns true if a placement of all tasks was found, apart from members of data quorums that wait for their nodes.
  bool fits(const Stopped& stopped);

  /// The same for `before` and some more nodes. All must fit after `before`, which is the same in each call. Unless
  /// services compete for room, it looks only at those that may use these nodes.
  bool fits_also_without(const Stopped& before, std::span<const model::NodeIndex> nodes);

  /// Returns true if all tasks, those members too, also have a place after every loss that the goal names.
  bool fits_after(const Stopped& stopped, const model::CapacityGoal& goal);

  /// Returns true if some search was stopped by its limit. Then a result `false` may be wrong.
  bool undecided() const { return undecided_; }

 private:
  bool fits(const std::vector<std::int64_t>& left, bool members_wait);
  void index_nodes(const Stopped& before);
  void take_out(const Stopped& stopped);

  const model::Topology& topology_;
  CapacityModel model_;  // with one kind for tasks that nothing tells apart
  CapacityModel rest_;   // without what is stopped
  std::map<std::pair<std::vector<std::int64_t>, bool>, bool> known_;
  std::vector<std::int64_t> last_enough_;  // nodes by kind, on which all tasks fit
  // For fits_also_without.
  std::vector<std::int64_t> left_before_;
  std::map<model::NodeIndex, int> kind_of_;         // of the nodes that are left then
  std::vector<std::vector<std::size_t>> tasks_of_;  // by kind of node, without the members of quorums
  bool undecided_ = false;
};

}  // namespace planner::capacity
