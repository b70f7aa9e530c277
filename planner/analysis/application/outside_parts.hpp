#pragma once
// The parts that are not made of tasks: the managers, the entry and the service hosts. See also store_parts.hpp.
#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

Part new_part(std::string id, Kind kind);

/// `why` is a clause. A part that is absent is not required.
Part unchecked(Part part, Coverage coverage, std::string why);

/// Adds members on known hosts, which may be in any order. Those that are down count only in PartMembers::total.
void add_fixed(const Application& application, std::vector<HostIndex> hosts, Part& part);

/// Every service host of a decentralized plan runs the whole stack, so the hosts stand for the services.
Part hosts_part(const model::Topology& topology, const Application& application);

/// Stands for services that could not be read.
Part unread_part();

// These add the hosts that they need to `application`.
Part swarm_part(const model::Cluster& cluster, const Application& application);
Part entry_part(const model::Cluster& cluster, Application& application);

}  // namespace planner::application
