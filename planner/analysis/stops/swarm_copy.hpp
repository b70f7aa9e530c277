#pragma once
// Holds a copy of a Swarm, to which the steps of a migration are applied one by one. Between two steps it has nodes of
// both the old layout (`from`) and the new one (`to`). It is an ordinary model::Cluster, so the evaluator can say what
// the next step would stop. A host is a machine of either layout, and `host` is its index in Hosts::hosts.
#include <cstddef>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/base/docker/node_match.hpp"

namespace planner::stops {

/// Holds what decides whether a node may run a task: the attributes that constraints match, and its availability.
struct NodeState {
  docker::NodeAttributes attributes = {};
  model::Availability availability = model::Availability::drain;
};

/// Looks up the NodeState of a node, or of a pool (a set of identical nodes). The topology, which lists the nodes and
/// pools of one layout, must outlive this object.
class NodeStates {
 public:
  explicit NodeStates(const model::Topology& topology);
  NodeState of(model::NodeIndex node) const;
  const NodeState& of(model::PoolIndex pool) const { return pools_[pool]; }

 private:
  const model::Topology& topology_;
  IndexedVector<model::PoolIndex, NodeState> pools_;
};

/// The original nodes and places keep their indices. The added hosts are missing from the failure domains, so callers
/// may evaluate the loss of nodes, but not that of a zone.
class SwarmCopy {
 public:
  /// The services come from `base`, which must be the same object as `from` or `to`. Pass match_hosts(from, to).hosts.
  /// All arguments must outlive this object.
  SwarmCopy(const migration::Side& base, const migration::Side& from, const migration::Side& to,
            std::span<const migration::Host> hosts);

  const migration::Side& from() const { return from_; }
  const migration::Side& to() const { return to_; }
  /// Returns false if the services are those of the target, which have no tasks and no data yet.
  bool has_deployed_services() const { return &base_ == &from_; }
  /// Returns the layout before the first step, with the services of `base`. Call it before apply().
  migration::Side start() const;

  const migration::Host& host(std::size_t number) const { return hosts_[number]; }
  model::NodeIndex node_of(std::size_t host) const { return nodes_[host]; }
  /// A host that is down or has not joined counts as drained.
  const NodeState& state(std::size_t host) const { return states_[host]; }

  /// Returns true if the host was drained or down at the start. It must be in the start.
  bool was_idle(std::size_t host) const;

  /// Gives the host the role, labels and availability of `next`, which stops the tasks of these services on it.
  void apply(std::size_t host, NodeState next, const std::vector<std::string>& stopped);
  bool has_changed() const { return has_changed_; }
  /// Returns the hosts of the start on which a step has stopped the service, or null if no step has stopped it.
  const application::HostRuns* stopped_on(const std::string& service) const;

  /// Returns the components with their tasks wherever Swarm may put them now. To save time, a drain does not renew
  /// them, so add drained() to each loss.
  const std::shared_ptr<const application::Application>& application() const;
  const application::HostRuns& drained() const { return drained_; }

 private:
  void copy_states() const;

  const migration::Side &base_, &from_, &to_;
  std::span<const migration::Host> hosts_;
  mutable model::Cluster cluster_;
  std::vector<model::NodeIndex> nodes_;
  std::vector<NodeState> states_;
  bool has_changed_ = false;
  std::map<std::string, application::HostRuns> stopped_on_;
  mutable std::shared_ptr<const application::Application> application_;
  application::HostRuns drained_;
};

/// Returns the set that has only this node.
application::HostRuns runs_of(model::NodeIndex node);

}  // namespace planner::stops
