#include "planner/rules/services/dropped_ports.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::rules {
namespace {

bool publishes_target_of(const model::Service& service, const std::string& dropped) {
  const std::optional<docker::ShortPort> port = docker::parse_port(dropped);
  return port && std::ranges::any_of(service.ports, [&](const model::PortMapping& each) {
           return each.target == port->target.first && *each.protocol == port->protocol;
         });
}

}  // namespace

std::map<std::string, DroppedPorts> dropped_ports(const model::Cluster& cluster) {
  std::map<std::string, DroppedPorts> all;
  for (const model::StackSource& stack : cluster.stacks)
    for (const model::ComposeChange& change : stack.content ? stack.content->changes : cluster.changes) {
      if (!change.drops_port) continue;
      for (const model::Service& service : stack.content ? stack.content->services : cluster.services) {
        if (change.path != "services." + service.name + ".ports.host_ip") continue;
        if (publishes_target_of(service, change.opened_port)) continue;
        const std::string table = stack.services_table() + "." + toml_text::toml_key(service.name).text();
        std::vector<std::string>& ports = all.try_emplace(stackfile::deployed_name(stack.prefix, service.name),
                                                          DroppedPorts{&change, table, stack.variables_at_deploy})
                                              .first->second.ports;
        if (std::ranges::count(ports, change.opened_port) == 0) ports.push_back(change.opened_port);
      }
    }
  return all;
}

text::Bearing without_clients(const DroppedPorts& dropped) {
  return {.kind = text::Bearing::Kind::condition,
          .clause = "no client needs the loopback port of {}, which the plan does not publish",
          .subject = {dropped.change->path}};
}

std::string how_to_publish(const DroppedPorts& dropped) {
  std::vector<std::string> quoted;
  quoted.reserve(dropped.ports.size());
  for (const std::string& port : dropped.ports) quoted.push_back(toml_text::TomlLanguage::quote(port));
  const bool needs_variables =
      !dropped.variables_at_deploy &&
      std::ranges::any_of(dropped.ports, [](const std::string& port) { return docker::holds_variable(port); });
  const bool is_in_spec = dropped.change->where.file == 0;
  return fmt::format(
      "publish the port on all addresses of every node, and restrict access with your provider's firewall. For that, "
      "{}{} under [{}] in the spec:\nports = [{}]",
      needs_variables ? "set variables = \"deploy\" in [stack], and " : "",
      is_in_spec ? "replace the loopback port, as in this line," : "write this", dropped.table,
      fmt::join(quoted, ", "));
}

}  // namespace planner::rules
