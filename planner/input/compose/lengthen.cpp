// Converts all short forms to long ones, so that the later steps need to know only these.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

void make_list(yaml::YamlValue& service, std::string_view key) {
  yaml::YamlValue* value = yaml::value_in(service, key);
  if (value == nullptr || !value->is_scalar()) return;
  yaml::YamlValue list = yaml::new_sequence(*value);
  list.items.push_back(std::move(*value));
  *value = std::move(list);
}

/// "K=V" → a mapping. Docker replaces variables in list items and not in the keys of a mapping; here all names are as
/// in a list: $NAME is a variable, $$ a dollar.
void make_mapping(Conversion& conversion, yaml::YamlValue& map, std::string_view key, const std::string& path,
                  bool null_if_bare) {
  yaml::YamlValue* value = yaml::value_in(map, key);
  if (value == nullptr) return;
  for (yaml::YamlField& entry : value->entries) entry.key = docker::escape_dollars(entry.key);
  if (!value->is_sequence()) return;
  if (!std::ranges::all_of(value->items, &yaml::YamlValue::is_scalar)) return;  // settle_types reports it
  yaml::YamlValue pairs = yaml::new_mapping(*value);
  for (const yaml::YamlValue& item : value->items) {
    const std::string name = docker::split_template(item.text, '=').front();
    const std::size_t equals = name.size();
    if (name.empty()) {
      conversion.left_out(item, fmt::format("{}.{}", path, key), fmt::format("\"{}\" has no name", item.text));
      continue;
    }
    const bool bare = equals == item.text.size();
    yaml::YamlValue text = yaml::new_text(bare ? "" : item.text.substr(equals + 1), item);
    if (bare && null_if_bare) text.kind = yaml::YamlValue::Kind::null;
    yaml::set(pairs, name, std::move(text));
  }
  *value = std::move(pairs);
}

/// Keeps the brackets of IPv6 addresses: deploy removes them itself.
void lengthen_hosts(yaml::YamlValue& service) {
  yaml::YamlValue* hosts = yaml::value_in(service, "extra_hosts");
  if (hosts == nullptr || !hosts->is_mapping()) return;
  yaml::YamlValue list = yaml::new_sequence(*hosts);
  for (yaml::YamlField& entry : hosts->entries) {
    std::vector<yaml::YamlValue> addresses = entry.value.is_sequence() ? entry.value.items : std::vector{entry.value};
    for (const yaml::YamlValue& address : addresses)
      if (address.is_scalar()) list.items.push_back(yaml::new_text(entry.key + ":" + address.text, address));
  }
  *hosts = std::move(list);
}

void lengthen_networks(yaml::YamlValue& service) {
  yaml::YamlValue* networks = yaml::value_in(service, "networks");
  if (networks == nullptr || !networks->is_sequence()) return;
  if (!std::ranges::all_of(networks->items, &yaml::YamlValue::is_scalar)) return;  // settle_types reports it
  yaml::YamlValue map = yaml::new_mapping(*networks);
  for (yaml::YamlValue& item : networks->items) {
    yaml::YamlValue nothing = yaml::new_mapping(item);
    nothing.kind = yaml::YamlValue::Kind::null;
    yaml::set(map, item.text, std::move(nothing));
  }
  *networks = std::move(map);
}

/// A name with a variable stays in a list, because Compose does not replace variables in keys.
void lengthen_dependencies(yaml::YamlValue& service) {
  yaml::YamlValue* needs = yaml::value_in(service, "depends_on");
  const auto is_name = [](const yaml::YamlValue& item) {
    return item.is_scalar() && !item.open && !docker::holds_variable(item.text);
  };
  if (needs == nullptr || !needs->is_sequence() || !std::ranges::all_of(needs->items, is_name)) return;
  yaml::YamlValue map = yaml::new_mapping(*needs);
  map.tag = needs->tag;
  for (const yaml::YamlValue& item : needs->items)
    yaml::set(yaml::mapping_in(map, item.text), "condition", yaml::new_text("service_started", item));
  *needs = std::move(map);
}

void lengthen_grants(yaml::YamlValue& service, std::string_view key) {
  yaml::YamlValue* grants = yaml::value_in(service, key);
  if (grants == nullptr) return;
  for (yaml::YamlValue& item : grants->items) {
    if (!item.is_scalar()) continue;
    yaml::YamlValue grant = yaml::new_mapping(item);
    yaml::set(grant, "source", yaml::new_text(item.text, item));
    item = std::move(grant);
  }
}

/// env_file becomes a list of {path, required, format}. Like Compose, a later step reads env files after all compose
/// files are merged.
void lengthen_env_files(yaml::YamlValue& service) {
  yaml::YamlValue* files = yaml::value_in(service, "env_file");
  if (files == nullptr || files->is_null()) return;
  yaml::YamlValue list = yaml::new_sequence(*files);
  list.tag = files->tag;
  if (files->is_sequence())
    list.items = std::move(files->items);
  else
    list.items.push_back(std::move(*files));
  for (yaml::YamlValue& item : list.items) {
    if (!item.is_scalar()) continue;
    yaml::YamlValue file = yaml::new_mapping(item);
    yaml::set(file, "path", yaml::new_text(item.text, item));
    item = std::move(file);
  }
  *files = std::move(list);
}

void lengthen_service(Conversion& conversion, yaml::YamlValue& service, const std::string& path) {
  for (const std::string_view key : {"dns", "dns_search", "label_file", "tmpfs"}) make_list(service, key);
  lengthen_env_files(service);
  lengthen_networks(service);
  lengthen_grants(service, "secrets");
  lengthen_grants(service, "configs");
  if (conversion.on_hosts) return lengthen_dependencies(service);  // short ports and volumes mean more to Compose
  lengthen_ports(conversion, service, path);
  lengthen_volumes(conversion, service, path);
}

}  // namespace

void lengthen(Conversion& conversion, yaml::YamlValue& root) {
  if (yaml::YamlValue* services = yaml::value_in(root, "services"))
    for (yaml::YamlField& service : services->entries) {
      if (!service.value.is_mapping()) continue;
      const std::size_t before = yaml::size_of(service.value);
      lengthen_service(conversion, service.value, "services." + service.key);
      if (!conversion.has_room(service.where, std::max(before, yaml::size_of(service.value)) - before)) return;
    }
}

void lengthen_pairs(Conversion& conversion, yaml::YamlValue& root) {
  if (yaml::YamlValue* services = yaml::value_in(root, "services"))
    for (yaml::YamlField& service : services->entries) {
      const std::string path = "services." + service.key;
      for (const std::string_view key : {"environment", "labels", "sysctls"})
        make_mapping(conversion, service.value, key, path, key == "environment");
      if (yaml::YamlValue* deploy = yaml::value_in(service.value, "deploy"))
        make_mapping(conversion, *deploy, "labels", path + ".deploy", false);
      lengthen_hosts(service.value);
    }
  for (const std::string_view part : {"networks", "volumes", "secrets", "configs"})
    if (yaml::YamlValue* section = yaml::value_in(root, part))
      for (yaml::YamlField& each : section->entries)
        make_mapping(conversion, each.value, "labels", fmt::format("{}.{}", part, each.key), false);
}

}  // namespace planner::compose
