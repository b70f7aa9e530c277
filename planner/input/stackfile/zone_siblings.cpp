#include "planner/input/stackfile/zone_siblings.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {
namespace {

/// Returns the first alias that the service has on all its networks. In a running Swarm its key is an alias too.
std::string alias_everywhere(const model::Service& service) {
  if (service.networks.empty()) return "";
  for (const model::Text& alias : service.networks.front().aliases) {
    const auto has_alias = [&](const model::Attachment& network) {
      return std::ranges::count(model::values_of(network.aliases), *alias) > 0;
    };
    if (*alias != service.key() && std::ranges::all_of(service.networks, has_alias)) return *alias;
  }
  return "";
}

/// Returns what the tasks run and how clients reach them, in a form that can be compared.
std::set<std::vector<std::string>> settings_to_compare(const model::Service& service) {
  std::set<std::vector<std::string>> settings{model::values_of(service.command), model::values_of(service.entrypoint)};
  settings.insert({"image", *service.image, *service.mode, *service.working_dir});
  if (service.other_keys.is_mapping()) settings.insert({"other keys", yaml::print_yaml(service.other_keys)});
  const auto for_this_service = [&](const model::Text& text) {
    return text->find(".Service.") == std::string::npos ? *text : *text + service.name;
  };
  for (const auto& [name, value] : service.env) settings.insert({"variable", *name, for_this_service(value)});
  for (const auto& [name, value] : service.labels) settings.insert({"label", *name, *value});
  for (const model::Mount& mount : service.volumes) {
    settings.insert({"mount", for_this_service(mount.source), *mount.target, *mount.read_only ? "ro" : "rw"});
    for (const yaml::YamlField& options : mount.other_keys)
      if (const yaml::YamlValue* subpath = options.value.get("subpath"))
        settings.insert({"subpath", *mount.target, subpath->text});
  }
  for (const model::FileGrant& secret : service.secrets) settings.insert({"secret", *secret.source});
  for (const model::FileGrant& config : service.configs) settings.insert({"config", *config.source});
  for (const model::PortMapping& port : service.ports)
    settings.insert({"port", *port.mode, std::to_string(*port.target), std::to_string(*port.published)});
  for (const model::Attachment& network : service.networks) {
    settings.insert({"network", *network.name});
    for (const model::Text& alias : network.aliases)
      if (*alias != service.key()) settings.insert({"alias", *network.name, *alias});
  }
  for (const model::Text& text : service.constraints) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*text);
    settings.insert({"constraint", constraint && constraint->equal ? constraint->key : *text});
  }
  return settings;
}

void add_host_names(std::string_view text, std::set<std::string>& names) {
  std::string name;
  for (const char letter : text) {
    if (text::is_ascii_alnum(letter) || letter == '-' || letter == '_')
      name += letter;
    else
      names.insert(std::exchange(name, ""));
  }
  names.insert(name);
}

/// Returns every word with which one of the services may refer to another.
std::set<std::string> names_in_settings(std::span<const model::Service* const> services) {
  std::set<std::string> names;
  for (const model::Service* service : services) {
    for (const model::Pair& variable : service->env) add_host_names(*variable.value, names);
    for (const model::Text& word : service->entrypoint) add_host_names(*word, names);
    for (const model::Text& word : service->command) add_host_names(*word, names);
    for (const model::Pair& label : service->labels) add_host_names(*label.value, names);
    names.insert(service->depends_on.begin(), service->depends_on.end());
  }
  return names;
}

}  // namespace

std::vector<std::string> wholes_of(std::span<const model::Service* const> services) {
  std::map<std::string, std::vector<std::size_t>> by_alias;
  for (std::size_t i = 0; i < services.size(); ++i) {
    const std::string alias = alias_everywhere(*services[i]);
    if (!alias.empty() && !services[i]->constraints.empty())
      by_alias[deployed_name(services[i]->stack, alias)].push_back(i);
  }
  for (const model::Service* service : services) by_alias.erase(service->name);
  std::erase_if(by_alias, [](const auto& group) { return group.second.size() < 2; });

  std::vector<std::string> wholes(services.size());
  if (by_alias.empty()) return wholes;
  const std::set<std::string> named = names_in_settings(services);
  for (const auto& [whole, parts] : by_alias) {
    const auto settings = settings_to_compare(*services[parts.front()]);
    const auto is_part = [&](std::size_t index) {
      const model::Service& service = *services[index];
      return settings_to_compare(service) == settings && !named.contains(service.name) &&
             !named.contains(service.key());
    };
    if (!std::ranges::all_of(parts, is_part)) continue;
    for (const std::size_t part : parts) wholes[part] = whole;
  }
  return wholes;
}

}  // namespace planner::stackfile
