#pragma once
// What a rehearsal of the network boots, and what it tries.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/question.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"

namespace planner::drills {

/// All managers, one load balancer of each zone, one service host where load balancers send requests to them, and the
/// relays of the tunnels; with addresses that no machine has. Edges have no service hosts, so that each request goes
/// home.
model::Cluster network_layout(const model::Cluster& cluster);

/// Machines and edges of such a layout, the nodes of the Swarm first. Its managed load balancers are machines too.
void add_machines(const model::Cluster& layout, NetworkPlan& plan);

/// Gives the clients of each edge a country that DNS sends there. Before the drills; `plan` has its edges.
void add_countries(const model::Cluster& layout, NetworkPlan& plan);

/// Adds a drill for each loss in `fail` and each domain of a level in `all`; without either, for each home of an edge.
/// `plan` has its machines.
void add_network_drills(const model::Cluster& layout, const std::vector<std::string>& fail,
                        const std::vector<std::string>& all, NetworkPlan& plan,
                        std::vector<model::QuestionError>& errors);

}  // namespace planner::drills
