#pragma once
// The Swarm between two steps of a migration, as a Cluster that the judge can read.
#include <cstddef>
#include <span>
#include <vector>

#include "planner/analysis/migration/hosts.hpp"
#include "planner/base/docker/node_match.hpp"

namespace planner::migration {

struct NodeState {
  docker::NodeAttributes attributes = {};
  model::Availability availability = model::Availability::drain;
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

/// The whole Cluster of one of the two layouts, with the hosts of both. Its own nodes and places keep their numbers,
/// so all that refers to them stays true. Its failure domains lack the other hosts: only losses of nodes may be asked.
class SwarmBetween {
 public:
  /// `base` is `from` or `to`. Keeps the references.
  SwarmBetween(const Side& base, const Side& from, const Side& to, std::span<const Host> hosts);

  model::NodeIndex node_of(std::size_t host) const { return nodes_[host]; }

  /// With the roles, labels and availability that the hosts have now.
  const model::Cluster& with(std::span<const NodeState> states);

 private:
  model::Cluster cluster_;
  std::vector<model::NodeIndex> nodes_;  // by host
};

}  // namespace planner::migration
