// Ports that the routing mesh takes away from the nodes themselves.
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "planner/docker/swarm_defaults.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/stack_pins.hpp"

namespace planner::rules::port_taken_from_host {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    ports: ["2377:80"]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    ports: ["8080:80"]
)"}};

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

text::Finding finding_of(const stackfile::StackFileService& service, const stackfile::StackPort& port,
                         const HostPort& taken) {
  const std::string consequence = port.host
                                      ? "in host mode its tasks fail, because the address is already in use"
                                      : fmt::format("the routing mesh takes it on every node, and {}", taken.loss);
  return {
      .severity = taken.severity,
      .message = fmt::format("services.{} publishes port {}/{}, which belongs to {}: {}", service.name, taken.port,
                             taken.protocol, taken.owner, consequence),
      .where = port.where,
      .place = service.name,
      .help = !taken.cure.empty() ? std::string(taken.cure)
              : port.published < port.published_last
                  ? fmt::format("leave {} out of the range, or publish another range", taken.port)
                  : fmt::format("publish another port, such as {}:{}", 10000 + taken.port, std::max(port.target, 1))};
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const std::vector<HostPort> all = host_ports(in.layout.network);
  for (const stackfile::StackFileService& service : in.stack.services) {
    const bool on_managers =
        held_to_role(service, "manager") != nullptr || (service.mode == "global" && service.constraints.empty());
    for (const auto* ports : {&service.ports, &service.default_ports})
      for (const stackfile::StackPort& port : *ports)
        for (const HostPort& taken : all) {
          if (port.host && !taken.everywhere && !(on_managers && taken.port == kOfManagers)) continue;
          if (taken.port < port.published || port.published_last < taken.port || port.protocol != taken.protocol)
            continue;
          findings.push_back(finding_of(service, port, taken));
          if (ports == &service.ports) continue;
          findings.back().severity = text::Severity::warning;
          findings.back().message.insert(0, "unless its variable is set, ");
        }
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "port-taken-from-host",
    .severity = text::Severity::error,
    .running = true,
    .summary = "a published port that the nodes need themselves",
    .why =
        "A port of the routing mesh is redirected on every node, for all of its addresses, whether a task runs there "
        "or not, and whether another program listens there or not. Swarm does not check this. 2377/tcp is the port of "
        "the managers, 7946 (TCP and UDP) that of the nodes' gossip, 4789/udp or data_path_port that of the overlay "
        "networks: 1 service on one of them breaks the Swarm that runs it. 22 locks out everybody who uses ssh, and "
        "53 takes the questions of nodes that resolve names by a program of their own (127.0.0.53): they pull no "
        "image more. These, 2375 and 2376 are warnings, since a host may have moved them. In host mode "
        "a task cannot have a port on which the node itself listens.\n"
        "Sources: https://github.com/moby/moby/issues/39089, https://github.com/acme-dns/acme-dns/issues/224, "
        "https://github.com/moby/moby/blob/master/daemon/libnetwork/service_linux.go",
    .fix =
        "Publish another port. If clients need port 22, move sshd to another one first, on every node, and allow the "
        "finding.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::port_taken_from_host
