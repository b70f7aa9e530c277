#pragma once
// Models the Swarm between two steps of a migration, when it has nodes of both the old layout (`from`) and the new one
// (`to`). A layout is the set of nodes with their roles, labels and places, and a Side refers to one layout and its
// services. The result is an ordinary model::Cluster (the model of a Swarm's nodes and services), so the code that
// evaluates node failures can say what the next step would stop.
#include <cstddef>
#include <span>
#include <vector>

#include "planner/analysis/migration/hosts.hpp"
#include "planner/base/docker/node_match.hpp"

namespace planner::migration {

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

/// Holds a copy of the Cluster of one layout, extended by the hosts of the other. The original nodes and places keep
/// their indices, so references to them stay valid. The added hosts are missing from the failure domains (zones, racks
/// and so on), so callers may evaluate the loss of nodes, but not the loss of a domain.
class SwarmBetween {
 public:
  /// `base` is the layout to copy, and must be the same object as `from` or `to`. `hosts` lists the machines of both,
  /// matched by name; pass match_hosts(from, to).hosts.
  SwarmBetween(const Side& base, const Side& from, const Side& to, std::span<const Host> hosts);

  /// Returns the Cluster's node for an index into `hosts`.
  model::NodeIndex node_of(std::size_t host) const { return nodes_[host]; }

  /// Gives host i the role, labels and availability of `states[i]`, and returns the updated Cluster.
  const model::Cluster& with(std::span<const NodeState> states);

 private:
  model::Cluster cluster_;
  std::vector<model::NodeIndex> nodes_;  // Element i is the node of host i.
};

}  // namespace planner::migration
