#pragma once
// Who may connect to whom in a plan: the one table from which firewall.sh is made.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::scripts {

/// Where connections come from. All but `anyone` are sets of addresses.
enum class Origin { anyone, operators, swarm, loadbalancers, tunnel_ends, name_servers, in_tunnels };

struct Flow {
  Origin from = Origin::anyone;
  std::vector<model::Role> to;   // these listen
  std::string_view protocol;     // tcp, udp, sctp, esp
  std::vector<int> ports;        // sorted, unique; none for esp
  std::string_view why;          // at most 128 bytes, without quotes
  std::string_view source;       // where this is documented; empty: it follows from the spec
  bool to_name_servers = false;  // of those that listen only the machines with DNS servers of the plan
};

/// Returns the table of a plan. A flow from the Swarm exists only for nodes of the Swarm.
std::vector<Flow> flows_of(const model::Cluster& cluster, const stackfile::Stack& stack);

/// The addresses of an origin, in the order of the plan: addresses and networks, IPv4 and IPv6 apart.
struct OriginAddresses {
  std::vector<std::string> v4, v6;
};

OriginAddresses addresses_of(const model::Cluster& cluster, Origin origin);

/// Returns why the addresses of a plan are not known; empty if they are.
std::string unknown_addresses(const model::Cluster& cluster);

}  // namespace planner::scripts
