#include "planner/edits/recipes/private_ports.hpp"

#include <fmt/format.h>

#include <vector>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::recipes {
namespace {

/// A variable without a value counts as its default, as it does in the plan.
bool is_private_port(const OldSetting& setting, const model::Variables& variables) {
  if (setting.kind != OldSetting::Kind::port) return false;
  const auto settled = [&](const std::string& text) {
    const std::optional<docker::Template> parts = docker::parse_template(text);
    return parts ? docker::evaluate(*parts, variables).text : text;
  };
  if (const yaml::YamlValue* address = setting.value.get("host_ip")) return docker::is_loopback(settled(address->text));
  std::optional<docker::ShortPort> port = docker::parse_port(settled(setting.name));
  if (!port) port = docker::parse_port(setting.name);
  return port && docker::is_loopback(settled(port->address));
}

}  // namespace

std::string settle_private_ports(OldService& old, const model::StackSource* stack) {
  const model::Variables none;
  const model::Variables& variables = stack != nullptr && stack->input ? stack->input->scope->known : none;
  const auto is_private = [&](const OldSetting& setting) { return is_private_port(setting, variables); };

  std::vector<std::string> names;
  for (const OldSetting& setting : old.remaining()) {
    if (!is_private(setting)) continue;
    const yaml::YamlValue* published = setting.value.get("published");
    names.push_back(published == nullptr ? setting.name : published->text);
  }
  if (names.empty()) return "";
  const std::string ports = (names.size() == 1 ? "the port " : "the ports ") + text::enumerate(names);
  if (stack == nullptr || stack->as_written)
    return fmt::format(
        "Swarm ignores a loopback address, so `docker stack deploy` opens {} to other machines. Remove from the recipe "
        "each port that they must not reach.",
        ports);
  old.take_if(is_private);
  return fmt::format("The recipe does not publish {}, because Swarm cannot keep a port on the loopback address.",
                     ports);
}

}  // namespace planner::recipes
