#pragma once
// Rules for iptables that do the work of IPVS where the kernel lacks it: they pass connections for a service's virtual
// address and published ports to its tasks in turn. The tasks come from the engine's own table, so a lost task gets
// requests for as long as it would with IPVS. Source of the table: github.com/moby/moby libnetwork/agent.proto.
#include <string>
#include <string_view>
#include <vector>

namespace planner::drills {

struct IngressPort {
  std::string protocol = "tcp";
  int target = 0;
  int published = 0;

  friend auto operator<=>(const IngressPort&, const IngressPort&) = default;
};

/// A task on one network.
struct TaskEndpoint {
  std::string virtual_address;  // empty with the endpoint mode dnsrr
  std::string address;
  std::vector<IngressPort> ports = {};
  bool disabled = false;  // it is about to stop: it keeps its connections, and gets no new ones
};

/// Reads the JSON that the engine's diagnostic server gives for the endpoint_table of a network.
std::vector<TaskEndpoint> read_endpoint_table(std::string_view json);

/// The input of `iptables-restore --noflush` for the namespace of the network's load balancer. It replaces the chains
/// that an earlier call has filled. `first`: it also links them to the chains of the kernel.
std::string balancer_rules(std::vector<TaskEndpoint> endpoints, bool first);

/// The same for the node itself, whose published ports lead to the load balancer of the ingress network at `address`.
std::string node_rules(const std::vector<TaskEndpoint>& of_ingress, const std::string& address, bool first);

}  // namespace planner::drills
