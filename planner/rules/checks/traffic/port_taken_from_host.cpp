// Ports that the routing mesh takes away from the nodes themselves.
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::port_taken_from_host {
namespace {

constexpr int kOfManagers = 2377;

struct HostPort {
  int port = 0;
  std::string_view protocol, owner, loss;
  text::Severity severity = text::Severity::error;
  std::string_view cure = "";  // where another port is none
  bool everywhere = false;     // its program listens on every node, so a task cannot have the port in host mode
};

std::vector<HostPort> host_ports(const model::Network& network) {
  constexpr text::Severity risk = text::Severity::warning;
  constexpr std::string_view gossip = "the nodes' gossip about networks", apart = "networks between nodes break";
  constexpr std::string_view api = "Docker's API, where an engine listens on TCP", lost = "its clients are locked out";
  constexpr std::string_view resolver = "the nodes' own resolver, such as systemd-resolved",
                             asked = "the nodes ask this service for every name, also for that of the registry",
                             elsewhere =
                                 "let /etc/resolv.conf on every node name a server outside of the Swarm, then "
                                 "allow the finding";
  std::vector<HostPort> ports = {
      {22, "tcp", "ssh", "nobody can log in to any node over it", risk, "", true},
      {53, "tcp", resolver, asked, risk, elsewhere},
      {53, "udp", resolver, asked, risk, elsewhere},
      {2375, "tcp", api, lost, risk},
      {2376, "tcp", api, lost, risk},
      {kOfManagers, "tcp", "the managers of the Swarm", "they no longer reach each other, and the quorum is lost"},
      {7946, "tcp", gossip, apart, text::Severity::error, "", true},
      {7946, "udp", gossip, apart, text::Severity::error, "", true},
      {network.data_path_port.value_or(docker::kDefaultDataPathPort), "udp", "the traffic of overlay networks",
       "no packet passes between nodes", text::Severity::error, "", true}};
  if (network.wireguard_port)
    ports.push_back({*network.wireguard_port, "udp", "the tunnels between the nodes", "the nodes lose each other"});
  return ports;
}

/// Returns true if the routing mesh of every engine leaves a port to the program that has it already.
bool mesh_gives_way(const model::Cluster& layout) {
  const auto reserves = [](const model::EngineGroup& group) {
    return docker::holds(docker::engine_fact("mesh-reserves-ports"), group.version) == docker::Holds::yes;
  };
  return !layout.engines.empty() && std::ranges::all_of(layout.engines, reserves);
}

std::string consequence_of(const model::PortMapping& port, const HostPort& taken, const model::Cluster& layout) {
  if (port.is_host()) return "in host mode its tasks fail, because the address is already in use";
  if (mesh_gives_way(layout)) return "a node on which it is in use publishes none of the service's ports";
  return fmt::format("the routing mesh takes it on every node, and {}", taken.loss);
}

/// On another port, a proxy for the Docker socket would be just as open.
std::string help_for(const model::Service& service, const model::PortMapping& port, const HostPort& taken) {
  constexpr int kOfDockerApi = 2375;
  const auto is_socket = [](const model::Mount& mount) { return mount.source->ends_with("docker.sock"); };
  if (*port.target == kOfDockerApi && std::ranges::any_of(service.volumes, is_socket))
    return "remove the port, because it opens Docker's API to every client without a login. Other services reach this "
           "one over their network";
  if (!taken.cure.empty()) return std::string(taken.cure);
  if (*port.published < port.last_published())
    return fmt::format("leave {} out of the range, or publish another range", taken.port);
  return fmt::format("publish another port, such as {}:{}", 10000 + taken.port, std::max(*port.target, 1));
}

text::Finding finding_of(const model::Service& service, const model::PortMapping& port, const HostPort& taken,
                         const model::Cluster& layout) {
  const std::string consequence = consequence_of(port, taken, layout);
  const bool other_nodes_publish = !port.is_host() && !taken.everywhere && mesh_gives_way(layout);
  return {.severity = taken.severity,
          .message = text::service_that(service.name, {fmt::format("publishes port {}/{}, which belongs to {}",
                                                                   taken.port, taken.protocol, taken.owner),
                                                       consequence}),
          .where = port.where,
          .place = service.name,
          .help = help_for(service, port, taken),
          .bearing = {other_nodes_publish ? text::Bearing::Kind::condition : text::Bearing::Kind::by_severity}};
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const std::vector<HostPort> all = host_ports(in.layout.network);
  for (const model::Service& service : in.stack.services) {
    const bool on_managers =
        held_to_role(service, "manager") != nullptr || (service.mode == "global" && service.constraints.empty());
    for (const model::PortMapping& port : service.ports)
      for (const HostPort& taken : all) {
        if (port.is_host() && !taken.everywhere && !(on_managers && taken.port == kOfManagers)) continue;
        if (taken.port < *port.published || port.last_published() < taken.port || *port.protocol != taken.protocol)
          continue;
        findings.push_back(unless_set(port.is_assumed(), finding_of(service, port, taken, in.layout)));
      }
  }
  return findings;
}

}  // namespace planner::rules::port_taken_from_host
