// Metrics of each node behind a port that leads to any node.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/rules/rule.hpp"

namespace planner::rules::exporter_behind_mesh {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  constexpr std::array<std::string_view, 5> names{"cadvisor", "exporter", "glances", "netdata", "telegraf"};
  const model::Service& service = in.service;
  const auto port = std::ranges::find_if(
      service.ports, [](const model::PortMapping& each) { return !each.is_host() && each.published; });
  if (service.mode != "global" || port == service.ports.end()) return {};
  if (std::ranges::none_of(names,
                           [&](std::string_view name) { return service.image->find(name) != std::string::npos; }))
    return {};
  return {
      {.severity = text::Severity::info,
       .message = {fmt::format("services.{} measures its own node, and port {} of each node leads to the task of any",
                               service.name, *port->published),
                   "every scrape shows another node"},
       .where = port->where,
       .help = fmt::format("mode: host for the port; or no port, and Prometheus asks tasks.{}", service.name)}};
}

}  // namespace

extern const RulePage page;  // exporter_behind_mesh.md

extern const Rule rule{
    .name = "exporter-behind-mesh",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::exporter_behind_mesh
