// Start-first updates where only the old task fits.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::start_first_blocked {
namespace {

const model::PortMapping* node_port(const model::Service& service) {
  const auto found =
      std::ranges::find_if(service.ports, [](const model::PortMapping& p) { return p.is_host() && p.published; });
  return found == service.ports.end() ? nullptr : &*found;
}

/// How many of its tasks a node accepts; 0: any number.
std::int64_t most_on_a_node(const model::Service& service) {
  if (node_port(service) != nullptr) return 1;
  return service.mode == "replicated" ? service.max_per_node.value_or(0) : 0;
}

/// Whether nodes that hold all tasks always have a place for one more: 3 replicas, 2 a node, need 2 nodes with 4
/// places.
bool has_room(const model::Service& service) {
  const std::int64_t most = most_on_a_node(service);
  return service.mode == "replicated" && service.replicas.value_or(1) > 0 && service.replicas.value_or(1) % most != 0;
}

text::Statement message_of(const model::Service& service) {
  const model::PortMapping* port = node_port(service);
  if (port == nullptr)
    return {fmt::format(
                "services.{} allows {} on a node and updates start-first", service.name,
                text::counted(static_cast<int>(std::min<std::int64_t>(*service.max_per_node, 1'000'000)), "replica")),
            "the old task counts until it has stopped, so the update waits unless a node has room for one more"};
  return {
      fmt::format("services.{} publishes port {} in host mode and updates start-first", service.name, *port->published),
      service.mode == "global" ? "the new task needs the port that the old one still uses, and the update waits forever"
                               : "a new task waits for a node where that port is free"};
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const bool on_layout = in.judged != nullptr && (in.swarm_judged || in.judged->capacity);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    if (service.update_order() != "start-first" || most_on_a_node(service) <= 0) continue;
    if (on_layout && in.judged->rooms[i].known) continue;  // start-first-deadlock judges the layout
    if (in.swarm_judged && in.layout.topology.labels_unknown && !is_pinned(service)) continue;  // or a table
    if (has_room(service)) continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = message_of(service),
                        .where = service.update_order().where,
                        .place = service.name,
                        .help = "set update_config.order to stop-first, or keep more nodes than replicas"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // start_first_blocked.md

extern const Rule rule{
    .name = "start-first-blocked",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::start_first_blocked
