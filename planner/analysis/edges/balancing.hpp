#pragma once
// Works out which load balancers need an HAProxy configuration, for which ports, and whether the spec (the user's TOML
// description of the cluster) has enough detail to write one. HAProxy is needed in a decentralized layout, where
// standalone hosts run the stack without a Swarm, and at edges. An edge is a region outside the Swarm, close to users,
// that forwards requests to its "home" regions. `cluster` is the parsed spec, and `topology` is its list of places
// and nodes.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::edges {

/// HAProxy forwards this port as HTTP, with X-Forwarded-For, and all others as TCP.
constexpr int kHttpPort = 80;

/// Lists the published ports to which the load balancers can forward. In a Swarm, a port in host mode counts only if
/// its service runs on the load balancer nodes. In a decentralized layout, a port counts only if its service runs on
/// the hosts with the role `service`.
struct BalancedPorts {
  /// HAProxy forwards these ports. The list is sorted and has no duplicates.
  std::vector<int> tcp;
  /// This subset of `tcp` has the ports of the services that also run at the edges. It is unsorted, and may repeat a
  /// port.
  std::vector<int> at_edges;
  /// HAProxy forwards only TCP, so other ports are just described for the user: "53/udp of dns".
  std::vector<std::string> others;
};

/// Collects the ports of all services, except those that depend on a variable.
BalancedPorts balanced_ports(const model::Cluster& cluster);

/// Has two flags for each place (a group of regions, a region, a zone or a rack). Only regions have them set.
struct BalancedRegions {
  IndexedVector<model::PlaceIndex, bool> balanced;  // The region's load balancers run HAProxy.
  IndexedVector<model::PlaceIndex, bool> homes;     // Some edge forwards requests to the region.
};

/// Marks each edge as `balanced`, and in a decentralized layout every region. A region can have both flags.
BalancedRegions balanced_regions(const model::Cluster& cluster);

/// Returns the places that have a managed entry, that is, a cloud provider's load balancer, for `region`. These can be
/// its zones, the region itself, and the places that contain it.
std::vector<model::PlaceIndex> managed_entries(const model::Topology& topology, model::PlaceIndex region);

/// Returns the addresses from which HAProxy connects to the machines behind it: those of all load balancers that run
/// it, or only those at edges. A receiver of the PROXY protocol must trust these addresses, and no others.
std::vector<std::string> haproxy_addresses(const model::Cluster& cluster, bool only_at_edges = false);

/// Returns why `swarmplan plan` writes no load balancer configuration, or an empty string if it writes one.
std::string why_not_balanced(const model::Cluster& cluster);

}  // namespace planner::edges
