// Services that publish more ports than nodes can set up.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::port_range_large {
namespace {

constexpr int kMostPorts = 500;  // our threshold: 2,001 are reported to time out, and Docker states no limit

std::vector<text::Finding> check(const ServiceInFile& in) {
  int mesh = 0, host = 0;
  for (const model::PortMapping& port : in.service.ports) (port.is_host() ? host : mesh) += port.count;
  if (mesh + host <= kMostPorts) return {};
  const auto largest = std::ranges::max_element(in.service.ports, {}, &model::PortMapping::count);
  const std::string cost =
      mesh > host ? fmt::format("every node sets up {} firewall rules and {} open sockets for them", 3 * mesh, mesh)
                  : fmt::format("each node that runs a task starts up to {} proxy processes for them", host);
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("services.{} publishes {} ports", in.service.name, mesh + host),
                       fmt::format("{}, and tasks may time out before they start", cost)},
           .where = largest->where,
           .help = "leave ports out and put the service on the node's own network: networks: [node], and at the top "
                   "networks: { node: { external: true, name: host } }; or publish fewer ports"}};
}

}  // namespace

extern const RulePage page;  // port_range_large.md

extern const Rule rule{
    .name = "port-range-large",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::port_range_large
