// Services that publish more ports than nodes can set up.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::port_range_large {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  media:
    image: registry.example/media:1
    ports: ["60000-62000:60000-62000/udp"]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  media:
    image: registry.example/media:1
    networks: [node]
networks:
  node:
    external: true
    name: host
)"}};

constexpr int kMostPorts = 500;  // our threshold: 2,001 are reported to time out, and Docker states no limit

int count_of(const stackfile::StackPort& port) {
  return port.published == 0 ? 1 : port.published_last - port.published + 1;
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  int mesh = 0, host = 0;
  for (const stackfile::StackPort& port : in.service.ports) (port.host ? host : mesh) += count_of(port);
  if (mesh + host <= kMostPorts) return {};
  const auto largest = std::ranges::max_element(in.service.ports, {}, count_of);
  const std::string cost =
      mesh > host ? fmt::format("every node sets up {} firewall rules and {} open sockets for them", 3 * mesh, mesh)
                  : fmt::format("each node that runs a task starts up to {} proxy processes for them", host);
  return {{.severity = text::Severity::warning,
           .message = fmt::format("services.{} publishes {} ports: {}, and tasks may time out before they start",
                                  in.service.name, mesh + host, cost),
           .where = largest->where,
           .help = "leave ports out and put the service on the node's own network: networks: [node], and at the top "
                   "networks: { node: { external: true, name: host } }; or publish fewer ports"}};
}

}  // namespace

extern const Rule rule{
    .name = "port-range-large",
    .severity = text::Severity::warning,
    .summary = "a service that publishes hundreds or thousands of ports",
    .why =
        "Docker handles a range port by port. In the routing mesh each port takes 3 firewall rules and 1 open socket "
        "on every node, so 2,001 ports take about 6,000 rules; in mode host each may take a proxy process. A service "
        "with 2,001 ports was reported to time out. Reported from 501 ports on, which is swarmplan's own threshold.\n"
        "Source: https://github.com/moby/moby/issues/35321",
    .fix =
        "Put the service on the network of the node, the external network named host: the process then opens its ports "
        "itself, one task of it on each node. Or let the application use fewer ports.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::port_range_large
