#pragma once
// Says whether a stop is safe. This is the only place that asks the evaluator about planned work: `simulate --max`, the
// printed steps of `maintain` and `migrate`, and every action of --apply get their answer here.
//
// A stop is either for a while, as in a reboot, or a change of one node for good. Both have the same list of harms. But
// a service may wait for a node that comes back, and must not wait for one that does not.
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "planner/analysis/stops/guarded_parts.hpp"
#include "planner/analysis/stops/reserves.hpp"
#include "planner/analysis/stops/service_tasks.hpp"
#include "planner/analysis/stops/stop_harms.hpp"
#include "planner/analysis/stops/swarm_copy.hpp"

namespace planner::stops {

/// A host of the SwarmCopy gets another role, other labels or another availability.
struct Change {
  std::size_t host = 0;
  NodeState next = {};
};

struct Stop {
  /// These nodes are drained, and go down for a while.
  std::vector<model::NodeIndex> nodes = {};
  /// If set, this is all that is down or drained meanwhile. It may have whole zones and autoscaled pools.
  const failure::Failure* failure = nullptr;
  /// If set, the stop is this change for good, and the other fields are empty.
  std::optional<Change> change = {};
};

class StopCheck {
 public:
  /// Checks stops for a while. `before` is what is stopped already. A running Swarm does not show its links, edges, DNS
  /// and outside servers, so pass its `spec` too if there is one. The layouts must outlive this object.
  StopCheck(const migration::Side& layout, const failure::Failure& before, const migration::Side* spec = nullptr);
  explicit StopCheck(const migration::Side& layout, const migration::Side* spec = nullptr);
  /// Checks changes for good, each on `copy` as it is at that call. The copy must be unchanged yet, and outlive this.
  explicit StopCheck(const SwarmCopy& copy);
  StopCheck(const StopCheck&) = delete;
  StopCheck& operator=(const StopCheck&) = delete;

  /// From now on, the tasks of a running Swarm may also be wherever the scheduler would put them, as after a drain.
  void expect_moves();

  Outlook outlook_of(const Stop& stop) const;

  /// Answers the searches for a large stop for a while, which ask about many sets: returns true if the outlook has no
  /// outage of the application, no lack of room and, with `goals`, no missed goal. It ends at the first of them.
  bool spares_application(const Stop& stop, bool goals) const;

  const migration::Side& layout() const { return layout_; }
  const GuardedParts& parts() const { return parts_; }
  const application::Application& application() const { return parts_.application(); }
  const failure::Failure& before() const { return before_; }
  Reserves& reserves() const;
  /// Says how the tasks of each service can move. The services have their names in the stack.
  std::vector<failure::ServiceMoves> moves() const;
  bool has_services() const { return !reserves().model().services.empty() || !layout_.cluster.quorums.empty(); }

 private:
  using SharedApplication = std::shared_ptr<const application::Application>;
  struct Spec {
    const model::Cluster& cluster;
    GuardedParts parts;
    std::map<model::NodeIndex, model::NodeIndex> nodes;  // It maps those of the running Swarm to those of the spec.

    application::HostLoss loss_with(std::span<const model::NodeIndex> running) const;
  };

  // These are the same for both kinds of stop.
  void add_outage(const SharedApplication& application, const application::PartOutcome& hit, bool for_good,
                  Outlook& outlook) const;
  void add_quorum(const SharedApplication& application, std::size_t part, application::HostLoss loss, bool for_good,
                  Outlook& outlook) const;
  void add_stopped_task(const ServiceTasks& service, const SharedApplication& application,
                        std::span<const model::NodeIndex> nodes, bool for_good, Outlook& outlook) const;
  bool loses_last_replica(const ServiceTasks& service, std::span<const model::NodeIndex> nodes) const;
  bool is_seen(const ServiceTasks& service) const;

  // These are for a stop for a while.
  void add_spec(const migration::Side& spec);
  application::HostLoss loss_of(const Stop& stop) const;
  capacity::Stopped stopped_by(const Stop& stop) const;
  bool has_room(const Stop& stop) const;
  Outlook outlook_for_a_while(const Stop& stop) const;

  // These are for a change, and in changes_for_good.cpp.
  Outlook outlook_for_good(const Change& change) const;
  bool loses_task(const ServiceTasks& service, const Change& change) const;
  std::pair<SharedApplication, application::HostLoss> loss_for_good(std::size_t part, std::size_t host) const;
  void add_moved_service(const ServiceTasks& service, std::size_t host, Outlook& outlook) const;
  void add_new_node(const ServiceTasks& service, Outlook& outlook) const;
  void add_balancer(std::size_t host, Outlook& outlook) const;
  void add_leaving(std::size_t host, Outlook& outlook) const;
  const SharedApplication& target() const;

  migration::Side layout_;
  failure::Failure before_;
  GuardedParts parts_;                 // The tasks are where the input shows them.
  std::optional<GuardedParts> moved_;  // The tasks are anywhere.
  std::optional<Spec> spec_;
  ServiceList services_;
  const SwarmCopy* copy_ = nullptr;
  mutable std::optional<Reserves> reserves_;
  mutable SharedApplication target_;
};

/// Returns a pointer to the part that keeps its application alive.
inline std::shared_ptr<const application::Part> shared_part(
    const std::shared_ptr<const application::Application>& application, const application::Part& part) {
  return {application, &part};
}

/// Returns true if a change for good must be left out for this outcome.
bool forbids_change(const application::PartOutcome& hit);

}  // namespace planner::stops
