#pragma once
// Settings with which a cluster works under Compose, and cannot form or loses its members on Swarm. The columns of the
// table of systems say which settings these are.
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {

/// The part of its health check that passes only once it has found its peers by their names. Swarm resolves the name
/// of a task only after its check has passed. Empty if there is none.
std::string check_that_needs_peers(const System& system, const Member& member, const ServiceNames& names);

/// The port that gives it an address in the ingress network, if nothing says which address it tells its peers.
const model::PortMapping* port_that_may_be_announced(const System& system, const model::Service& service);

/// What its identity is made of, if that changes with each task: "its host name". Empty otherwise.
std::string changing_identity(const System& system, const Member& member);

/// Of a replica of Redis: the primary that it reaches through a virtual IP, so that Sentinel cannot promote it.
const model::Service* primary_behind_virtual_ip(const NamedService& replica, std::span<const NamedService> services,
                                                const ServiceNames& names);

/// The first of these that is certain to keep the cluster from forming or failing over, as a clause. May be empty.
std::string why_it_may_not_form(const System& system, const std::vector<Member>& group,
                                std::span<const NamedService> services, const ServiceNames& names);

/// A database for one writer whose settings do not show a group of servers.
bool is_database_without_replication(const model::Service& service);

}  // namespace planner::systems
