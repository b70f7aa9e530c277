#pragma once
// Follows which services may run on which nodes while a migration changes roles, labels and availability. Swarm stops a
// task at once if its node is drained or no longer meets its constraints.
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/failure/approved_state.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/migration/task_quorums.hpp"
#include "planner/base/docker/node_match.hpp"

namespace planner::migration {

struct NodeState {
  docker::NodeAttributes attributes = {};
  model::Availability availability = model::Availability::drain;
};

/// What a change of one node does to services, by their deployed names.
struct Effect {
  std::vector<std::string> stopped = {};   // their tasks on this node stop
  std::vector<std::string> stranded = {};  // of those: no other node may run them
  std::vector<std::string> single = {};    // of the others: they have one replica
  std::vector<std::string> data = {};      // of the others: a task that stops here leaves its data behind
  std::vector<std::string> quorums = {};   // data quorums that are lost, each as a clause with its numbers
  std::vector<std::string> others = {};    // other parts of the application that stop or may stop, each as a clause

  bool stops_a_part() const { return !stranded.empty() || !quorums.empty() || !others.empty(); }
};

class Workload {
 public:
  /// The services are those of the start; if it has none, those of the target.
  Workload(const Side& from, const Side& to, const Hosts& hosts);

  bool known() const { return !services_.empty(); }
  const NodeState& state(std::size_t host) const { return nodes_[host]; }
  Effect effect(std::size_t host, const NodeState& next) const;
  void apply(std::size_t host, NodeState next);

  /// Of the services of the start. Call it after the last step: new nodes may be where a task lacks its data.
  failure::ApprovedState approved() const;

 private:
  struct Running {
    std::string name;
    const model::Service* service = nullptr;
    std::vector<docker::Constraint> constraints = {};
    std::optional<std::set<std::size_t>> seen = {};  // the hosts of its tasks; nullopt: any that may run it
  };

  void add_services(const Side& side);
  void add_tasks(const Side& from, const Hosts& hosts);
  static bool allows(const Running& running, const NodeState& node);
  bool stops(const Running& running, std::size_t host, const NodeState& next) const;
  model::Topology topology_now() const;
  const application::Application& parts() const;
  void add_part(const Running& running, const application::Loss& loss, Effect& effect) const;
  void add_others(const application::Loss& loss, Effect& effect) const;

  std::vector<NodeState> nodes_;  // by host; those that are down or have not joined count as drained
  std::vector<Running> services_;
  const Side &from_, &to_;
  const Side* services_of_;
  const std::vector<Host>& hosts_;
  QuorumMembers members_;  // of the start
  std::set<std::string> keeping_data_;

  // For the judge: the hosts as they were after the last change other than a drain, and those that were drained since.
  mutable model::Cluster cluster_;
  mutable std::optional<application::Application> parts_;
  mutable std::map<std::string_view, const application::Part*> part_of_;
  application::SpotRuns drained_;
};

/// The nodes of a layout as constraints see them.
class NodeStates {
 public:
  explicit NodeStates(const model::Topology& topology);
  NodeState of(model::NodeIndex node) const;
  const NodeState& of(model::PoolIndex pool) const { return pools_[pool]; }

 private:
  const model::Topology& topology_;
  IndexedVector<model::PoolIndex, NodeState> pools_;
};

}  // namespace planner::migration
