#pragma once
// The labels that every node of the Swarm carries: its levels, its role, and the user's own.
// Values are full ids, so that a spread over node.labels.zone never merges the az-1 of two regions. A missing level
// takes the value of the next one (no group: the region's id; no rack: the zone's), so that every node has every label.
// Only levels that some node of the Swarm has are used.
//
// Swarm gives each value of a spread label a share of the tasks, even if no node with that value takes tasks. With two
// zones of workers and a third zone that only holds a drained manager, four tasks come out 3/1 about as often as 2/2.
// If a zone has no active workers, every node therefore gets one more label, worker-zone: its own zone if that has
// workers, otherwise the zone of the nearest workers. A spread over worker-zone has no empty branch. The label zone
// still says where the node is. The same holds for the other levels.
#include "planner/base/model/topology.hpp"

namespace planner::model {

/// Labels of place that this Swarm uses: a subset of group, region, zone, rack, outermost first, then of worker-group,
/// worker-region, worker-zone, worker-rack.
std::vector<std::string> level_labels(const Topology& topology);

/// The label over which services on workers spread to be spread over `level`: worker-LEVEL if it is in use.
std::string spread_label(const std::vector<std::string>& levels, const std::string& level);

/// All labels of the nodes in a pool, sorted by key. Empty for nodes outside the Swarm.
Labels labels_of_pool(const Topology& topology, PoolIndex pool);

/// The same, faster for many pools: `levels` is level_labels(topology).
Labels labels_of_pool(const Topology& topology, PoolIndex pool, const std::vector<std::string>& levels);

}  // namespace planner::model
