#pragma once
// Says whether the nodes that stay up during a stop have room for all tasks, and enough reserve for the user's goals.
// The goals of the managers are left to stop_search.hpp.
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/capacity/room_left.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/stops/guarded_parts.hpp"

namespace planner::stops {

/// Returns the nodes and pools that fail or are drained.
capacity::Stopped without_tasks(const failure::Failure& failure);

class Reserves {
 public:
  /// `before` is what is stopped already. What is not met then is listed in missed(), and ignored. The layout and
  /// `parts` must outlive this object.
  Reserves(const migration::Side& layout, const GuardedParts& parts, const failure::Failure& before);
  Reserves(const Reserves&) = delete;
  Reserves& operator=(const Reserves&) = delete;

  /// `stopped` must include before().
  bool has_room(const capacity::Stopped& stopped) { return !asks_room_ || room_.fits(stopped); }
  /// Says the same for before() and these nodes, without a visit to the others.
  bool has_room_without(std::span<const model::NodeIndex> nodes) {
    return !asks_room_ || room_.fits_also_without(before_, nodes);
  }
  bool has_goals() const { return !capacity_goals_.empty() || !part_goals_.empty(); }
  /// Both arguments describe the same stop. With `first_only`, it ends at the first goal that is missed.
  std::vector<std::string> missed_goals(const application::HostLoss& loss, const capacity::Stopped& stopped,
                                        bool first_only);

  const capacity::Stopped& before() const { return before_; }
  const capacity::CapacityModel& model() const { return model_; }
  const std::vector<std::string>& missed() const { return missed_; }  // "capacity.zone", "room for all tasks"
  bool asks_room() const { return asks_room_; }
  /// Returns true if a search for room has ended at its limit, so that a result `false` may be wrong.
  bool is_undecided() const { return room_.undecided(); }

 private:
  struct PartGoal {
    const application::Part* part;
    const model::SurvivalGoal* goal;
    std::string name;
  };

  bool is_met(const PartGoal& goal, const application::HostLoss& loss) const;
  void add_goal(PartGoal goal);

  const model::Cluster& cluster_;
  const GuardedParts& parts_;
  capacity::CapacityModel model_;  // It is empty without services.
  capacity::RoomLeft room_;
  capacity::Stopped before_;
  bool asks_room_;
  std::vector<const model::CapacityGoal*> capacity_goals_;
  std::vector<PartGoal> part_goals_;
  std::vector<std::string> missed_;
};

}  // namespace planner::stops
