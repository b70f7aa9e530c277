// Lets the clients of the old service reach the recipe as they did before.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fitting.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;
using yaml::YamlValue;

/// Docker merges only files of the same version, and a file without one has the newest.
void fit_version(Fitting& fitting) {
  constexpr std::array<std::string_view, 9> kUsable{"3", "3.6", "3.7", "3.8", "3.9", "3.10", "3.11", "3.12", "3.13"};
  const std::optional<std::string> version = fitting.old.version();
  if (!version)
    fitting.stack.remove({}, "version");
  else if (std::ranges::count(kUsable, *version) > 0)
    fitting.stack.set({}, "version", yaml::new_text(*version));
  else
    fitting.remark(fmt::format(
        "Your file has version {}. Change it to \"3.8\", because docker stack deploy merges only files of one version.",
        *version));
}

/// Takes `container_name` and `hostname`, which Compose lets clients use too. A template gives each task a different
/// name, so it cannot be an alias.
std::vector<std::string> take_other_names(OldService& old) {
  const auto is_name = [](const OldSetting& each) {
    return each.kind == Kind::key && (each.name == "container_name" || each.name == "hostname") &&
           !each.value.text.empty() && each.value.text.find("{{") == std::string::npos;
  };
  std::vector<std::string> names;
  for (const OldSetting& name : old.take_if(is_name))
    if (name.value.text != old.name()) names.push_back(name.value.text);
  return names;
}

/// The recipe's own network carries the same data as those of the old service, so it gets their encryption and MTU.
void copy_network_options(Fitting& fitting, const std::vector<OldSetting>& joined) {
  const std::string& own = fitting.stack.original_value({"networks"}).entries.front().key;
  std::vector<std::string> names{"default"};
  if (!joined.empty()) names.clear();
  for (const OldSetting& network : joined) names.push_back(network.name);
  for (const std::string& name : names) {
    const YamlValue* definition = fitting.old.definition("networks", name);
    if (definition == nullptr) continue;
    if (name == "default") copy_definition(fitting, "networks", name);
    // Traefik's own network carries no requests of users.
    if (stackfile::read_object({.key = name, .where = {}, .value = *definition}).external &&
        fitting.recipe.name != "traefik") {
      fitting.written.doubts.push_back(fmt::format("Its own network is not encrypted, even if {} is.", name));
      fitting.warn(fmt::format("If the network {} is encrypted, give {} in the recipe that option too.", name, own));
    }
    const YamlValue* options = definition->get("driver_opts");
    for (const char* key : {"encrypted", "com.docker.network.driver.mtu"})
      if (const YamlValue* value = options == nullptr ? nullptr : options->get(key))
        fitting.stack.set({"networks", own, "driver_opts"}, key, *value);
  }
}

void fit_networks(Fitting& fitting) {
  const std::vector<std::string> names = take_other_names(fitting.old);
  std::vector<OldSetting> joined = fitting.old.take_if(
      [&](const OldSetting& each) { return each.kind == Kind::network && !is_host_network(fitting.old, each); });
  if (std::ranges::count(fitting.old.remaining(), Kind::network, &OldSetting::kind) > 0)
    fitting.warn(
        fmt::format("{} was on the network of its node, which Docker does not combine with the recipe's own network. "
                    "For clients on "
                    "that network, publish its port.",
                    fitting.old.name()));
  copy_network_options(fitting, joined);
  if (joined.empty() && names.empty()) return;
  if (joined.empty()) joined.push_back({Kind::network, "default", {}, yaml::new_sequence()});

  YamlValue networks = yaml::new_mapping();
  for (OldSetting& network : joined) {
    YamlValue& aliases = network.value;
    if (aliases.is_null()) aliases = yaml::new_sequence();
    for (const std::string& name : names)
      if (std::ranges::count(aliases.items, name, &YamlValue::text) == 0) aliases.items.push_back(yaml::new_text(name));
    yaml::add_if_any(yaml::add(networks, network.name, yaml::new_mapping()), "aliases", std::move(aliases));
    copy_definition(fitting, "networks", network.name);
  }
  const YamlValue& front = fitting.stack.original_value(fitting.front());
  for (const YamlValue& own : front.get("networks")->items)
    if (own.text != "default") yaml::set(networks, own.text, yaml::new_mapping());
  fitting.stack.set(fitting.front(), "networks", networks);
}

/// Accepts only a number or a variable that Docker interpolates, because the text becomes part of a script.
bool is_port_text(std::string_view port) {
  const auto is_of_variable = [](char c) { return text::is_ascii_alnum(c) || c == '_' || c == ':' || c == '-'; };
  if (port.starts_with("${") && port.ends_with('}'))
    return std::ranges::all_of(port.substr(2, port.size() - 3), is_of_variable);
  return !port.empty() && !port.starts_with('0') && std::ranges::all_of(port, text::is_digit);
}

/// Returns true if the published port certainly leads to another port of the container.
bool leads_elsewhere(const OldSetting& published, std::string_view port) {
  const std::optional<docker::ShortPort> mapping = docker::parse_port(published.name);
  const std::optional<docker::PortRange> listening = docker::parse_port_range(port);
  if (!mapping || !listening || !mapping->target.variable.empty() || !listening->variable.empty()) return false;
  return listening->first < mapping->target.first || listening->first > mapping->target.last;
}

void move_routes(Fitting& fitting) {
  const auto is_route = [](const OldSetting& each) {
    return each.kind == Kind::label && each.name.starts_with("traefik.");
  };
  for (const OldSetting& label : fitting.old.take_if(is_route)) {
    RecipeStack::Path labels = fitting.front();
    labels.insert(labels.end(), label.path.begin(), label.path.end() - 1);
    fitting.stack.set(labels, label.name, label.value);
  }
}

}  // namespace

bool is_host_port(const OldSetting& setting) {
  const YamlValue* mode = setting.kind == Kind::port ? setting.value.get("mode") : nullptr;
  return mode != nullptr && mode->text != "ingress";
}

bool is_host_network(const OldService& old, const OldSetting& setting) {
  const YamlValue* definition = setting.kind == Kind::network ? old.definition("networks", setting.name) : nullptr;
  if (definition == nullptr) return false;
  const stackfile::StackObject network =
      stackfile::read_object({.key = setting.name, .where = {}, .value = *definition});
  return network.external && (network.name.is_given() ? *network.name : network.key) == "host";
}

void fit_proxy(Fitting& fitting, int default_port, std::optional<OldSetting> port) {
  std::string listening = std::to_string(default_port);
  if (port && is_port_text(port->value.text)) {
    if (port->value.text != listening) fitting.old.note_copy_of(*port);
    listening = port->value.text;
    fitting.stack.replace(fmt::format("bind :{}", default_port), "bind :" + listening);
  } else if (port) {
    fitting.old.leave(std::move(*port));
  }
  // The proxy runs on every node, so it would open a port in host mode on nodes that the old server was kept from.
  const bool opens_more = !fitting.old.service().constraints.empty();
  const auto is_served = [&](const OldSetting& each) {
    return each.kind == Kind::port && !leads_elsewhere(each, listening) && !(opens_more && is_host_port(each));
  };
  for (const OldSetting& published : fitting.old.take_if(is_served))
    fitting.stack.append(fitting.front(), "ports", published.value);
  move_routes(fitting);
}

void fit_access(Fitting& fitting) {
  fit_version(fitting);
  fit_networks(fitting);
  move_keys(fitting, {"deploy.endpoint_mode"}, fitting.front());
}

}  // namespace planner::recipes
