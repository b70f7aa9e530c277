#include "planner/output/recipes/private_ports.hpp"

#include <fmt/format.h>

#include <vector>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::recipes {
namespace {

/// A variable counts as its default, as it does in the plan.
bool is_private_port(const OldSetting& setting) {
  if (setting.kind != OldSetting::Kind::port) return false;
  const auto settled = [](const std::string& text) { return docker::default_of(text).value_or(text); };
  if (const yaml::YamlValue* address = setting.value.get("host_ip")) return docker::is_loopback(settled(address->text));
  const std::optional<docker::ShortPort> port = docker::parse_port(settled(setting.name));
  return port && docker::is_loopback(settled(port->address));
}

}  // namespace

std::string take_private_ports(OldService& old) {
  std::vector<std::string> names;
  for (const OldSetting& port : old.take_if(is_private_port)) names.push_back(port.name);
  if (names.empty()) return "";
  return fmt::format("The recipe does not publish {} {}, because Swarm cannot keep a port on the loopback address.",
                     names.size() == 1 ? "the port" : "the ports", text::enumerate(names));
}

}  // namespace planner::recipes
