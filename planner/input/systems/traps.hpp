#pragma once
// Finds settings with which a cluster, such as etcd or Redis, works under Docker Compose but cannot form or loses its
// members on Swarm. In these functions, `system` describes the product and lists the relevant settings, a Member is one
// service of the cluster, and `names` resolves host names to services. A NamedService is a Swarm service with its host
// name and the name of its stack, and `services` lists all that are analysed.
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {

/// Detects a health check that passes only once the member has found its peers by name. Returns the words that show
/// this, such as "endpoint health" for etcd, or an empty string. Such a check deadlocks, because Swarm resolves the
/// name of a task only after its check has passed.
std::string check_that_needs_peers(const System& system, const Member& member, const ServiceNames& names);

/// Returns a published port that gives the service an address in the ingress network, which the server may wrongly
/// advertise to its peers. Returns null if there is no such port, or if a setting may choose the advertised address.
const model::PortMapping* port_that_may_be_announced(const System& system, const model::Service& service);

/// If the member's identity in the cluster changes with each new task, returns the source of that identity for a
/// message, such as "its host name". Otherwise the result is empty.
std::string changing_identity(const System& system, const Member& member);

/// Returns the primary of a Redis replica if the replica reaches it through a virtual IP, and otherwise null. Sentinel
/// cannot promote such a replica.
const model::Service* primary_behind_virtual_ip(const NamedService& replica, std::span<const NamedService> services,
                                                const ServiceNames& names);

/// Returns a clause for reports if a health check or a virtual IP, as described above, keeps the cluster `group` from
/// forming or failing over. Otherwise the result is empty.
std::string why_it_may_not_form(const System& system, const std::vector<Member>& group,
                                std::span<const NamedService> services, const ServiceNames& names);

/// Returns true for the server of a single-writer database, such as PostgreSQL, whose settings show no replication.
bool is_database_without_replication(const model::Service& service);

}  // namespace planner::systems
