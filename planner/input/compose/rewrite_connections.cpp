// Swarm resolves service names and network aliases. Other names that Compose gives a container become aliases.
#include <fmt/format.h>

#include <set>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// Services on the host network. Names resolve only to containers on networks of the stack.
using OnHost = std::set<std::string, std::less<>>;

bool has_alias(const yaml::YamlValue& network, std::string_view alias) {
  const yaml::YamlField* aliases = network.find("aliases");
  if (aliases == nullptr) return false;
  for (const yaml::YamlValue& each : aliases->value.items)
    if (each.text == alias) return true;
  return false;
}

/// Adds the alias on every network of the service, where Compose resolves the name, too.
void add_alias(yaml::YamlValue& service, const std::string& alias, const yaml::YamlValue& at) {
  yaml::YamlValue& networks = yaml::mapping_in(service, "networks");
  if (networks.entries.empty()) yaml::mapping_in(networks, "default");
  for (yaml::YamlField& network : networks.entries) {
    if (network.value.is_null()) network.value = yaml::new_mapping(at);
    if (!has_alias(network.value, alias)) add_to_list(network.value, "aliases", yaml::new_text(alias, at));
  }
}

void rewrite_container_name(Conversion& conversion, yaml::YamlField& service, const OnHost& on_host) {
  const std::optional<yaml::YamlValue> name = yaml::take(service.value, "container_name");
  if (!name || name->text == service.key) return;
  const std::string path = fmt::format("services.{}.container_name", service.key);
  if (!name->is_scalar() || name->text.empty() || docker::holds_variable(name->text))
    return conversion.left_out(*name, path, "Swarm names containers itself, and an alias cannot contain a variable");
  if (on_host.contains(service.key))
    return conversion.left_out(*name, path,
                               "Swarm names containers itself, and there are no aliases on the host network");
  add_alias(service.value, name->text, *name);
  conversion.rewritten(*name, path, fmt::format("becomes an alias: {} still resolves to the service", name->text));
}

void rewrite_link(Conversion& conversion, const yaml::YamlValue& link, const std::string& path,
                  yaml::YamlValue& services, const OnHost& on_host) {
  const std::size_t colon = std::min(link.text.find(':'), link.text.size());
  const std::string name = link.text.substr(0, colon);
  const std::string alias = colon < link.text.size() ? link.text.substr(colon + 1) : name;
  yaml::YamlValue* linked = yaml::value_in(services, name);
  if (linked == nullptr || !linked->is_mapping())
    return conversion.left_out(link, path, fmt::format("there is no service {} to link to", name));
  if (on_host.contains(name))
    return conversion.left_out(
        link, path,
        fmt::format("{} is only on the host network, where no name resolves to it: connect to the node", name));
  if (alias == name)
    return conversion.rewritten(link, path,
                                fmt::format("not needed: {} resolves by its name on a shared network", name));
  add_alias(*linked, alias, link);
  conversion.rewritten(link, path, fmt::format("becomes the alias {} of {}", alias, name));
}

void rewrite_links(Conversion& conversion, yaml::YamlField& service, yaml::YamlValue& services, const OnHost& on_host) {
  const std::optional<yaml::YamlValue> links = yaml::take(service.value, "links");
  if (!links) return;
  const std::string path = fmt::format("services.{}.links", service.key);
  if (on_host.contains(service.key))
    return conversion.left_out(*links, path, "service names do not resolve on the host network");
  for (const yaml::YamlValue& link : links->items) rewrite_link(conversion, link, path, services, on_host);
}

/// Returns the key of the host network, or a new key that no network of the files has.
std::string key_of_host_network(const yaml::YamlValue& networks) {
  std::string key = "host";
  for (const yaml::YamlField* taken = networks.find(key); taken != nullptr; taken = networks.find(key)) {
    const yaml::YamlField* name = taken->value.find("name");
    const yaml::YamlField* external = taken->value.find("external");
    if (external != nullptr && docker::docker_boolean(external->value.text) != false &&
        (name == nullptr ? key : name->value.text) == "host")
      break;
    key += "-of-node";
  }
  return key;
}

/// Removes published ports, because engines refuse such tasks: "container cannot be disconnected from host network".
void join_host_network(Conversion& conversion, yaml::YamlField& service, yaml::YamlValue& networks,
                       const yaml::YamlValue& mode) {
  const std::string key = key_of_host_network(networks);
  yaml::YamlValue network = yaml::new_mapping(mode);
  yaml::set(network, "external", yaml::new_plain("true", mode));
  yaml::set(network, "name", yaml::new_text("host", mode));
  yaml::set(networks, key, std::move(network));
  yaml::YamlValue joined = yaml::new_mapping(mode);
  yaml::set(joined, key, yaml::YamlValue{});
  yaml::set(service.value, "networks", std::move(joined));
  if (const std::optional<yaml::YamlValue> ports = yaml::take(service.value, "ports"); ports && !ports->items.empty())
    conversion.left_out(*ports, fmt::format("services.{}.ports", service.key),
                        "on the host network every port on which it listens is already open");
}

void rewrite_network_mode(Conversion& conversion, yaml::YamlField& service, yaml::YamlValue& networks,
                          OnHost& on_host) {
  std::optional<yaml::YamlValue> mode = yaml::take(service.value, "network_mode");
  if (!mode || mode->is_null()) return;
  const std::string path = fmt::format("services.{}.network_mode", service.key);
  conversion.use_default(*mode, path);
  if (mode->text.empty() || mode->text == "default" || mode->text == "bridge")
    return conversion.rewritten(*mode, path, "becomes the stack's own network");
  if (mode->text == "none")
    return conversion.beyond_swarm(*mode, path,
                                   "none: Swarm has no such network, and connects every service to one of the stack",
                                   "use a separate network with internal: true that no other service joins");
  if (mode->text != "host" && mode->text.find_first_of(":$") == std::string::npos)
    return conversion.beyond_swarm(
        *mode, path,
        fmt::format("docker stack deploy ignores it, so the service would not join the network {}", mode->text),
        "name it under networks, and declare it there as external: true");
  if (mode->text != "host")
    return conversion.beyond_swarm(
        *mode, path, fmt::format("{}: in Swarm two services cannot share a network namespace", mode->text),
        "connect both to one network and use their service names");
  on_host.insert(service.key);
  join_host_network(conversion, service, networks, *mode);
  conversion.rewritten(*mode, path, "becomes the node's network host");
}

}  // namespace

void add_to_list(yaml::YamlValue& service, std::string_view key, yaml::YamlValue item) {
  yaml::YamlValue* list = yaml::value_in(service, key);
  if (list == nullptr || !list->is_sequence()) list = &yaml::set(service, key, yaml::new_sequence(item));
  list->items.push_back(std::move(item));
}

void rewrite_connections(Conversion& conversion, yaml::YamlValue& root) {
  yaml::YamlValue networks = yaml::mapping_in(root, "networks");
  yaml::YamlValue& services = yaml::mapping_in(root, "services");
  OnHost on_host;
  for (yaml::YamlField& service : services.entries)
    if (service.value.is_mapping()) rewrite_network_mode(conversion, service, networks, on_host);
  for (yaml::YamlField& service : services.entries) {
    if (!service.value.is_mapping()) continue;
    rewrite_container_name(conversion, service, on_host);
    rewrite_links(conversion, service, services, on_host);
  }
  if (!networks.entries.empty()) yaml::set(root, "networks", std::move(networks));
}

}  // namespace planner::compose
