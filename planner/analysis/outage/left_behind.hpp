#pragma once
// Finds the nodes that are down and on which a service of a running Swarm may have left its data.
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/outage/nodes_now.hpp"
#include "planner/analysis/outage/swarm_now.hpp"

namespace planner::outage {

/// Sets ServiceNow::left from the tasks that ran on lost nodes. `dumped` is null if the dump has only the service's
/// name. The nodes that are only presumed down are added to `silent_nodes`.
void add_last_nodes(const NodesNow& nodes, const live::RunningService* dumped, const std::vector<live::Slot>& slots,
                    ServiceNow& service, std::set<std::string>& silent_nodes);

/// Guesses where a service may have left data when none of its tasks is on a node that is down. A dump may lack the
/// tasks that have ended, so a task that is younger than the loss of a node may have replaced one there.
void add_possible_nodes(const NodesNow& nodes, const live::RunningService* dumped, const std::vector<live::Slot>& slots,
                        ServiceNow& service);

}  // namespace planner::outage
