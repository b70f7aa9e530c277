#pragma once
// Builds the parts of the application that consist of machines instead of tasks, and has helpers for building any part.
// A part is one thing that the application needs, and it works while enough of its members (here, machines) are up.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run.
#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

/// Returns a part named `id` that has no members yet. `kind` is `swarm` (the managers), `entry` (the load balancers),
/// `quorum` (a replicated store such as etcd), `service`, or the external `database` or `storage`.
Part new_part(std::string id, PartKind kind);

/// Returns the part marked as impossible to evaluate. `coverage` gives the reason: `absent` (the input does not
/// describe the part), `idle` (no member runs) or `unknown` (the members may be anywhere). `why` states the reason as a
/// clause for messages. The part is marked as required by the application unless it is `absent`.
Part unchecked(Part part, Coverage coverage, std::string why);

/// Adds to `part` one member on each of `hosts`, which may be in any order. A member whose host is down counts in
/// `part.members.total`, but not in `part.members.up`.
void add_fixed(const Application& application, std::vector<HostIndex> hosts, Part& part);

/// Returns one part that stands for all services of a decentralized plan. Such a plan has no Swarm: several independent
/// hosts each run the whole stack. These hosts are the members of the part.
Part hosts_part(const model::Topology& topology, const Application& application);

/// Returns a part of unknown state that represents the services whose compose files could not be read.
/// `stack` is empty unless there are several.
Part unread_part(const std::string& stack);

/// Returns the part for the managers, of which a majority must be up.
Part swarm_part(const model::Cluster& cluster, const Application& application);

/// Returns the part for the entry, where requests come in: the load balancer nodes and the endpoints, which are managed
/// load balancers outside the Swarm. It adds a host to `application` for each endpoint.
Part entry_part(const model::Cluster& cluster, const BalancerReach& reach, Application& application);

}  // namespace planner::application
