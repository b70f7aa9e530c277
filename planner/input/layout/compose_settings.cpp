#include "planner/input/layout/compose_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/layout/records.hpp"

namespace planner::layout {
namespace {

using KeyPath = std::vector<std::string>;

/// Returns the key that the spec has for a key of Compose, or else `key`.
std::string setting_of(std::string_view key) {
  static const std::map<std::string_view, std::string_view> kOwnKeys{
      {"constraints", "where"},
      {"cpu_quota", "limit.cpus"},
      {"cpus", "limit.cpus"},
      {"environment", "env"},
      {"limits", "limit"},
      {"max_replicas_per_node", "max_per_node"},
      {"mem_limit", "limit.memory"},
      {"mem_reservation", "reserve.memory"},
      {"mode", "global"},
      {"network_mode", "networks"},
      {"pids_limit", "limit.pids"},
      {"platform", "arch"},
      {"preferences", "spread"},
      {"reservations", "reserve"},
      {"restart_policy", "restart"},
      {"rollback_config", "rollback"},
      {"scale", "replicas"},
      {"update_config", "update"},
  };
  const auto own = kOwnKeys.find(key);
  return std::string(own == kOwnKeys.end() ? key : own->second);
}

bool is_group_of_keys(std::string_view key) { return text::is_listed(key, " deploy placement resources "); }

/// Returns true if Compose has each key inside the value, and has a list or a mapping wherever the value has one.
bool has_keys_of_compose(const toml::node& node, const docker::KeyBranch* branch) {
  if (branch == nullptr) return false;
  const docker::Shapes shapes = branch->key->value.shapes;
  if (shapes == docker::kAny) return true;
  if (const toml::array* array = node.as_array())
    return std::ranges::all_of(*array,
                               [&](const toml::node& each) { return has_keys_of_compose(each, branch->items()); });
  const toml::table* table = node.as_table();
  if (table == nullptr) return (shapes & ~(docker::kList | docker::kMap | docker::kNull)) != 0;
  return (shapes & docker::kMap) != 0 && std::ranges::all_of(items_of(*table), [&](const Item& each) {
           return has_keys_of_compose(*each.value, branch->entry(each.key));
         });
}

bool has_relative_source(const model::Mount& mount) {
  return mount.type == "bind" && !mount.source->empty() && !mount.source->starts_with('/') &&
         (mount.source->find_first_of(".~") == 0 || mount.source->find('$') == std::string::npos);
}

/// Returns true if the field refuses the value, and Compose may have a meaning for it.
bool is_form_of_compose(Decoder& decoder, const Field& field, const Item& item, const docker::KeyBranch& branch) {
  if (const toml::value<std::string>* string = item.value->as_string(); string && field.name != "restart") {
    const std::string& written = string->get();
    if (written.find('$') == std::string::npos &&
        (field.name != "replicas" || !std::ranges::all_of(written, text::is_digit)))
      return false;
  }
  if (item.value->is_number() || item.value->is_boolean() || !has_keys_of_compose(*item.value, &branch)) return false;

  const auto before = std::tuple(decoder.records, decoder.error_bytes);
  const std::size_t errors = decoder.findings.size();
  ServiceSpec trial;
  decode_field(decoder, field, item, &trial, {});
  const bool is_refused = decoder.findings.size() > errors;
  decoder.findings.resize(errors);
  std::tie(decoder.records, decoder.error_bytes) = before;
  return is_refused || std::ranges::any_of(trial.service.volumes, has_relative_source);
}

struct ServiceTable {
  struct Written {
    KeyPath keys;
    text::SourceRange where;
    bool of_compose = false;
  };

  Decoder& decoder;
  const Path& path;
  model::ComposeKeys compose = {};
  std::map<std::string, Written> settings = {};
  bool has_conflict = false;

  yaml::YamlValue as_yaml(const toml::node& node) const {
    yaml::YamlValue value;
    if (const toml::table* table = node.as_table()) {
      value = yaml::new_mapping();
      for (const Item& item : items_of(*table))
        value.entries.push_back({std::string(item.key), item.where, as_yaml(*item.value)});
    } else if (const toml::array* array = node.as_array()) {
      value = yaml::new_sequence();
      for (const toml::node& each : *array) value.items.push_back(as_yaml(each));
    } else if (node.is_string()) {
      value = yaml::new_text(node.as_string()->get());
    } else if (node.is_integer()) {
      value = yaml::new_integer(node.as_integer()->get());
    } else if (node.is_floating_point()) {
      value = yaml::new_plain(fmt::format("{}", node.as_floating_point()->get()));
    } else if (node.is_boolean()) {
      value = yaml::new_flag(node.as_boolean()->get());
    } else {
      decoder.error("wrong-type", range_of(node), path.text() + ": Compose has no dates or times", "put it in quotes");
    }
    value.where = range_of(node);
    return value;
  }

  /// The resolver reports a conflict between two of the spec's own keys.
  void claim(const std::string& setting, const Written& written) {
    const auto [first, is_new] = settings.emplace(setting, written);
    if (is_new || has_conflict || !(written.of_compose || first->second.of_compose)) return;
    has_conflict = true;
    decoder.error("conflicting-keys", written.where,
                  fmt::format("{}: {} and {} are two keys for one setting", path.text(),
                              fmt::join(first->second.keys, "."), fmt::join(written.keys, ".")),
                  "keep one of them");
  }

  void claim_settings(const Item& item, const Written& written) {
    const std::string setting = setting_of(item.key);
    claim(setting, written);
    const bool is_global = item.value->value_or(std::string()).starts_with("global") || item.value->value_or(false);
    if (setting == "per_zone" || (setting == "global" && is_global)) claim("replicas", written);
    if (!item.value->is_table() || (setting != "limit" && setting != "reserve")) return;
    for (const Item& part : items_of(*item.value->as_table())) {
      Written inner{written.keys, part.where, written.of_compose};
      inner.keys.emplace_back(part.key);
      claim(fmt::format("{}.{}", setting, part.key), inner);
    }
  }

  /// `map` is the mapping in which Compose has the key. `keys` leads to the table that has it in the spec.
  void add(yaml::YamlValue& map, const Item& item, KeyPath keys) {
    keys.emplace_back(item.key);
    if (is_group_of_keys(item.key) && item.value->is_table()) {
      for (const Item& each : items_of(*item.value->as_table())) add(group_in(map, item.key, item.where), each, keys);
      return;
    }
    claim_settings(item, {keys, item.where, true});
    compose.written.emplace(setting_of(item.key), keys);
    map.entries.push_back({std::string(item.key), item.where, as_yaml(*item.value)});
  }

  static yaml::YamlValue& group_in(yaml::YamlValue& map, std::string_view key, text::SourceRange where) {
    if (yaml::YamlValue* known = yaml::value_in(map, key)) return *known;
    map.entries.push_back({std::string(key), where, {.kind = yaml::YamlValue::Kind::mapping, .where = where}});
    return map.entries.back().value;
  }

  void add_direct(const Item& item, const docker::KeyBranch& branch) {
    yaml::YamlValue* map = &compose.tree;
    for (const std::string_view group : {"deploy", "placement", "resources"})
      if (branch.key->path.find(fmt::format(".{}.", group)) != std::string_view::npos)
        map = &group_in(*map, group, item.where);
    add(*map, item, {});
  }
};

}  // namespace

const std::vector<const docker::KeyBranch*>& direct_compose_keys() {
  static const std::vector<const docker::KeyBranch*> keys = [] {
    const docker::KeyBranch* service = docker::compose_key_tree().entry("services")->entry("*");
    const docker::KeyBranch* deploy = service->entry("deploy");
    std::vector<const docker::KeyBranch*> all;
    for (const docker::KeyBranch* group : {service, deploy, deploy->entry("placement"), deploy->entry("resources")})
      for (const docker::KeyBranch& key : group->below)
        if (!key.name.ends_with('*') && !(group == service && key.name == "labels")) all.push_back(&key);
    return all;
  }();
  return keys;
}

const docker::KeyBranch* direct_compose_key(std::string_view name) {
  const auto found = std::ranges::find(direct_compose_keys(), name, &docker::KeyBranch::name);
  return found == direct_compose_keys().end() ? nullptr : *found;
}

void take_compose_keys(Decoder& decoder, std::vector<Item>& items, ServiceSpec& service, const Path& path) {
  ServiceTable table{decoder, path, {{.kind = yaml::YamlValue::Kind::mapping, .where = service.where}}};
  const bool has_network_mode = std::ranges::count(items, "network_mode", &Item::key) > 0;  // It may remove the ports.
  std::vector<Item> own;
  for (const Item& item : items) {
    const docker::KeyBranch* branch = direct_compose_key(item.key);
    const auto field = std::ranges::find(kServiceRecord.fields, item.key, &Field::name);
    if (branch != nullptr && (field == kServiceRecord.fields.end() || (has_network_mode && item.key == "ports") ||
                              is_form_of_compose(decoder, *field, item, *branch))) {
      table.add_direct(item, *branch);
      continue;
    }
    table.claim_settings(item, {{std::string(item.key)}, item.where});
    own.push_back(item);
  }
  if (own.size() < items.size()) service.compose = std::move(table.compose);
  items = std::move(own);
}

}  // namespace planner::layout
