#pragma once
// Builds the parts of the application that consist of machines instead of tasks, and has helpers for building any part.
// A part is one thing that the application needs, and it works while enough of its members (here, machines) are up.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run.
#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

Part new_part(std::string id, PartKind kind);

/// Returns the part marked as impossible to evaluate. `coverage` gives the kind of reason, and `why` is a clause for
/// messages. The part is required unless `coverage` is Coverage::absent, which means that the input lacks it.
Part unchecked(Part part, Coverage coverage, std::string why);

/// Adds members on known hosts, which may be in any order. Those that are down count only in PartMembers::total.
void add_fixed(const Application& application, std::vector<HostIndex> hosts, Part& part);

/// Returns the part for the service hosts of a decentralized plan. Such a plan has no Swarm, and every service host
/// runs the whole stack, so the hosts represent all services.
Part hosts_part(const model::Topology& topology, const Application& application);

/// Returns a part of unknown state that represents the services whose compose files could not be read.
Part unread_part();

/// Returns the part for the managers, of which a majority must be up.
Part swarm_part(const model::Cluster& cluster, const Application& application);

/// Returns the part for the entry, where requests come in: the load balancer nodes and the external endpoints. It adds
/// a host to `application` for each endpoint.
Part entry_part(const model::Cluster& cluster, Application& application);

}  // namespace planner::application
