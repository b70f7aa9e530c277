// Metrics of each node behind a port that leads to any node.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/rules/rule.hpp"

namespace planner::rules::exporter_behind_mesh {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  node:
    image: prom/node-exporter:v1.8.2
    ports: ["9100:9100"]
    deploy: { mode: global }
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  node:
    image: prom/node-exporter:v1.8.2
    ports: [{ target: 9100, published: 9100, mode: host }]
    deploy: { mode: global }
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  constexpr std::array<std::string_view, 5> names{"cadvisor", "exporter", "glances", "netdata", "telegraf"};
  const stackfile::StackFileService& service = in.service;
  const auto port = std::ranges::find_if(
      service.ports, [](const stackfile::StackPort& each) { return !each.host && each.published != 0; });
  if (service.mode != "global" || port == service.ports.end() || !service.image) return {};
  if (std::ranges::none_of(names,
                           [&](std::string_view name) { return service.image->text.find(name) != std::string::npos; }))
    return {};
  return {
      {.severity = text::Severity::info,
       .message = fmt::format("services.{} measures its own node, and port {} of each node leads to the task of any: "
                              "every scrape shows another node",
                              service.name, port->published),
       .where = port->where,
       .help = fmt::format("mode: host for the port; or no port, and Prometheus asks tasks.{}", service.name)}};
}

}  // namespace

extern const Rule rule{
    .name = "exporter-behind-mesh",
    .severity = text::Severity::info,
    .summary = "a global exporter whose port the routing mesh publishes",
    .why =
        "The routing mesh spreads connections over all tasks, wherever they arrive. Of 5 nodes a scrape of "
        "node 1 shows node 1 once in 5 times. In host mode a port leads to the task of its own node; inside "
        "the network the name tasks.SERVICE resolves to all of them.\nSource: "
        "https://docs.docker.com/engine/swarm/ingress/",
    .fix = "Publish the port in host mode, or scrape tasks.SERVICE inside the network.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::exporter_behind_mesh
