#pragma once
// What the application needs from the remaining nodes while others are stopped on purpose.
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/application/touched_parts.hpp"
#include "planner/analysis/capacity/room_left.hpp"
#include "planner/analysis/failure/failure.hpp"

namespace planner::failure {

/// A part of the application that a stop leaves without a promise.
struct PartAtRisk {
  std::size_t part = 0;  // index in Application::parts
  application::Outcome outcome;
};

/// What a stop breaks that was not broken before.
struct NeedsBroken {
  bool room = false;                     // not every task has a place
  std::vector<PartAtRisk> parts;         // in their order
  bool traffic = false;                  // of those: the entry stops
  std::vector<std::string> quorums;      // of those: ids of the data quorums that are lost, or may be
  std::vector<std::string> interrupted;  // services with several replicas that may all stop at the same moment
  std::vector<std::string> goals;        // "capacity.zone", "application.zone"; "survive.zone" for a declared quorum

  /// Apart from the goals.
  bool any() const { return room || !parts.empty() || !interrupted.empty(); }
};

/// Asks the judge about many sets of nodes. Every required part must be promised to work, and only a service with one
/// replica may be interrupted. Whether the managers keep their quorum is not asked here.
class ServiceNeeds {
 public:
  /// `before` is what is stopped already. Needs that are not met then are listed in `missed` and ignored. Keeps
  /// references to the cluster and to its stack.
  ServiceNeeds(const model::Cluster& cluster, const stackfile::Stack& stack, const Failure& before);

  /// False if the layout has nothing but managers and idle nodes.
  bool any() const { return has_services() || !views_.front().needs.empty(); }
  bool has_services() const { return !model_->services.empty() || !cluster_.quorums.empty(); }

  /// Returns true if stopping it can matter to a part.
  bool concern(model::PlaceIndex place) const;
  bool concern(model::NodeIndex node) const { return concerned_.nodes[node]; }
  bool concern(model::PoolIndex pool) const { return concerned_.pools[pool]; }

  /// Nodes that differ in these numbers are not interchangeable.
  const std::vector<int>& traits_of(model::NodeIndex node) const { return traits_[node]; }

  /// From now on the tasks of a running Swarm may also be wherever the scheduler would put them, as after a drain.
  void expect_moves();

  /// Goes through the nodes and returns those that can stop together, on top of `stopped`, without taking a member that
  /// a part is known to need. The other needs are not judged.
  std::vector<model::NodeIndex> sparing_last_tasks(const capacity::Stopped& stopped,
                                                   const std::vector<model::NodeIndex>& nodes) const;

  /// `stopped` must include `before`. If the needs are met for a set, they are met for every subset.
  bool met(const capacity::Stopped& stopped, bool goals);
  /// The same for `before` and these nodes. If a part is the obstacle, it visits no other node.
  bool met_without(std::span<const model::NodeIndex> nodes, bool goals);
  application::HostLoss loss_with(std::span<const model::NodeIndex> nodes) const;
  NeedsBroken broken(const Failure& failure);
  /// The same for `before` and one node, without a visit to the others.
  NeedsBroken broken_without(model::NodeIndex node);

  const capacity::Stopped& before() const { return before_; }
  const capacity::CapacityModel& model() const { return *model_; }
  const application::Application& application() const { return views_.front().parts; }
  const stackfile::Stack& stack() const { return stack_; }
  const std::vector<std::string>& missed() const { return missed_; }  // "capacity.zone", "room for all tasks"
  bool asks_room() const { return asks_room_; }
  bool undecided() const { return room_.undecided(); }

 private:
  /// Parts to which every loss does the same.
  struct Need {
    std::vector<std::size_t> parts;
    application::State allowed = application::State::works;
    std::vector<std::pair<const model::SurvivalGoal*, std::string>> goals = {};  // with their names
  };
  /// The tasks where they are, or where they may be.
  struct View {
    application::Application parts;
    std::vector<Need> needs = {};
    application::TouchedParts touched = {};  // numbers the needs
  };

  void add_view(application::Placed placed);
  void add_goals(const View& view, const application::HostLoss& before, Need& need);
  void index_needs(View& view);
  void mark(const application::MemberHost& host, int trait);
  bool parts_hold(const View& view, const application::HostLoss& loss, NeedsBroken* broken) const;
  bool parts_hold(const application::HostLoss& loss) const;
  NeedsBroken broken_parts_and_goals(const application::HostLoss& loss, const capacity::Stopped& stopped);
  bool goals_hold(const application::HostLoss& loss, const capacity::Stopped& stopped, NeedsBroken* broken);

  const model::Cluster& cluster_;
  const stackfile::Stack& stack_;
  std::unique_ptr<const capacity::CapacityModel> model_;  // empty without services
  capacity::RoomLeft room_;
  Failure failed_;
  capacity::Stopped before_, concerned_;
  std::vector<View> views_;
  application::HostLoss lost_before_;  // all views have the same hosts
  IndexedVector<model::NodeIndex, std::vector<int>> traits_;
  int next_trait_ = 0;
  std::vector<const model::CapacityGoal*> capacity_goals_;
  bool asks_room_ = true;
  std::vector<std::string> missed_;
};

/// Returns the nodes and pools that fail or are drained.
capacity::Stopped without_tasks(const Failure& failure);

}  // namespace planner::failure
