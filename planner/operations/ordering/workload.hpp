#pragma once
// Tracks the services through a migration from one layout of a Swarm, meaning its nodes and their roles (the start), to
// another (the target). Works out what each step, such as draining or relabelling a node, does to the application.
// Swarm stops a task at once if its node is drained or no longer meets its constraints. A part is one component of the
// application, such as a service, the load balancers, or a quorum (a replicated data store of which enough members must
// be up).
//
// A task that Swarm can replace is evaluated in the Swarm as it is at that step, including the new nodes. A task cannot
// be replaced if it has local data, votes in a quorum, or must be unsealed by hand as Vault must. Such a task is
// evaluated in the Swarm of the start, and each node on which it has stopped counts as lost from then on.
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/failure/service_moves.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/operations/ordering/swarm_between.hpp"

namespace planner::migration {

/// Describes what a change of one node does to the application. Services have their deployed names: "shop_web". A part
/// is "needed" if the application requires it. A tool such as a dashboard also counts as needed if it stops with every
/// task placement, unless the user has declared it optional.
struct Effect {
  /// The tasks of these services on the node stop.
  std::vector<std::string> stopped = {};
  /// These services of `stopped` have one replica and no data.
  std::vector<std::string> single = {};
  /// These services of `stopped` leave data behind on the node.
  std::vector<std::string> data = {};
  /// These services of `stopped` are needed, and no other node may run them.
  std::vector<std::string> stranded = {};
  /// Each message describes a needed part that stops or may stop for another reason than those in `stranded`: "etcd
  /// would keep only 1 of its 3 members and needs 2".
  std::vector<std::string> stops = {};
  /// Each message describes a part that stops but is not needed, or a part whose outcome is not known.
  std::vector<std::string> cautions = {};
  /// These services of `stopped` may lose their last task, and a new task may stay sealed until it is unsealed by hand.
  std::vector<std::string> sealed = {};
  /// Constraints tie these services to another node, which has their data. After the change, such as adding the label
  /// db=true, this node meets the constraints too, so a task could start here without the data.
  std::vector<std::string> unpinned = {};
  /// The same holds for these services, whose tasks all wait for a node. `cautions` has a message for each.
  std::vector<std::string> starting_empty = {};
  /// These user-declared quorums have a member on this machine, which leaves the Swarm.
  std::vector<std::string> quorums = {};
  /// If true, some part in `stops` may keep working, depending on where Swarm has placed its tasks.
  bool may_be_spared = false;

  /// Returns whether the change is so harmful that the migration must leave it out.
  bool harms_a_part() const { return !stranded.empty() || !stops.empty() || !unpinned.empty() || !quorums.empty(); }
};

/// Holds the state of all hosts and services as the steps are applied. A host is a machine of either layout, and `host`
/// is its index in Hosts::hosts. A NodeState has a node's role, labels and availability.
class Workload {
 public:
  /// A Side holds the nodes and services of one layout: `from` is the start, and `to` the target. `hosts` merges the
  /// machines of both. Tracks the services of the start, or those of the target if the start has none. The arguments
  /// must stay alive.
  Workload(const Side& from, const Side& to, const Hosts& hosts);

  /// Returns whether either layout has services to evaluate.
  bool known() const { return !services_.empty(); }
  /// Returns the state of the host after the changes applied so far.
  const NodeState& state(std::size_t host) const { return nodes_[host]; }
  /// Predicts the effect of giving the host the role, labels and availability of `next`.
  Effect effect(std::size_t host, const NodeState& next) const;
  /// Makes that change, so that later predictions build on it.
  void apply(std::size_t host, NodeState next);

  /// Says how the tasks of the start's services can move. Call it after the last apply(), because a new node may be one
  /// on which a task would lack its data.
  std::vector<failure::ServiceMoves> moves() const;

 private:
  struct TrackedService {
    std::string name;
    const model::Service* service = nullptr;
    /// The index is valid in the parts of both `start_` and `now_`, which have the same order.
    std::size_t part = 0;
    /// If the service is a member of a quorum, this is the index of the quorum's part.
    std::optional<std::size_t> quorum = {};
    std::vector<docker::Constraint> constraints = {};
    /// The tasks run on these hosts. With nullopt, they may be on any eligible host.
    std::optional<std::set<std::size_t>> seen = {};
    /// A service that is known only from a task list shows no mounts. If the target gives it data that stays on its
    /// node, this text describes that data for messages.
    std::string data_in_target = {};
  };

  void add_services();
  void learn_data_of_target();
  void add_tasks(const Hosts& hosts);
  bool stops(const TrackedService& running, std::size_t host, const NodeState& next) const;
  const application::Application& now() const;
  /// Returns the set of hosts, in the form of index ranges, that contains only `host`.
  application::HostRuns runs_of(std::size_t host) const;
  application::PartOutcome outcome_after_loss(std::size_t part, std::size_t host) const;
  void add_service(const TrackedService& running, std::size_t host, Effect& effect) const;
  void add_eligible_node(const TrackedService& running, Effect& effect) const;
  void add_quorums_of_host(std::size_t host, Effect& effect) const;
  void add_entry(std::size_t host, Effect& effect) const;
  void add_waiting_data(std::size_t host, Effect& effect) const;
  void add_storage_users(std::size_t host, Effect& effect) const;

  const Side &from_, &to_;
  /// The services come from this side.
  const Side& base_;
  const std::vector<Host>& hosts_;
  /// Element i belongs to host i. Hosts that are down or have not joined count as drained.
  std::vector<NodeState> nodes_;
  std::vector<TrackedService> services_;
  /// A step has stopped a task of these services that may have left data behind.
  std::set<std::string> keeping_data_;

  mutable SwarmBetween swarm_;
  application::Application start_;
  /// Maps each part with irreplaceable tasks to the hosts that it has lost so far.
  std::map<std::size_t, application::HostRuns> lost_;
  /// Caches the parts as of the last change other than a drain. `drained_` has the nodes that were drained since.
  mutable std::optional<application::Application> now_;
  application::HostRuns drained_;
};

}  // namespace planner::migration
