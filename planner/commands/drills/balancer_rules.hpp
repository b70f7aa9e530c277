#pragma once
// This file generates iptables rules that replace IPVS in a test Swarm whose kernel lacks it. The rules pass
// connections for a service's virtual IP and published ports to its tasks, round-robin. The tasks come from the
// engine's own endpoint table, so a lost task gets requests for as long as it would with IPVS. The table's format is
// defined in github.com/moby/moby libnetwork/agent.proto.
#include <string>
#include <string_view>
#include <vector>

namespace planner::drills {

/// The routing mesh forwards the port `published` of every node to the port `target` of a task.
struct IngressPort {
  std::string protocol = "tcp";
  int target = 0;
  int published = 0;

  friend auto operator<=>(const IngressPort&, const IngressPort&) = default;
};

/// TaskEndpoint describes the endpoint of a task on one network.
struct TaskEndpoint {
  /// The service's virtual IP is empty with the endpoint mode dnsrr.
  std::string virtual_address;
  /// The task has this IP address on the network.
  std::string address;
  /// The service publishes these ports through the routing mesh.
  std::vector<IngressPort> ports = {};
  /// If true, the task is about to stop. It keeps its connections, but gets no new ones.
  bool disabled = false;
};

/// Reads the JSON that the engine's diagnostic server gives for the endpoint_table of a network.
std::vector<TaskEndpoint> read_endpoint_table(std::string_view json);

/// Returns the input of `iptables-restore --noflush` for the namespace of a network's load balancer. The rules replace
/// those of an earlier call. If `first` is true, they also hook their chains into the built-in chains.
std::string balancer_rules(std::vector<TaskEndpoint> endpoints, bool first);

/// Works like balancer_rules for the node's own namespace. The rules forward the published ports of the endpoints
/// `of_ingress` to the load balancer of the ingress network at `address`.
std::string node_rules(const std::vector<TaskEndpoint>& of_ingress, const std::string& address, bool first);

}  // namespace planner::drills
