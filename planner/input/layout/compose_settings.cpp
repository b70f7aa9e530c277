#include "planner/input/layout/compose_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/layout/compose_values.hpp"
#include "planner/input/layout/decode_places.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_names.hpp"

namespace planner::layout {
namespace {

using KeyPath = std::vector<std::string>;

std::string dotted_path(const KeyPath& keys) { return fmt::to_string(fmt::join(keys, ".")); }

/// Turns `{ gpu = 1 }` into the list that Compose has.
yaml::YamlValue generic_resources_of(yaml::YamlValue amounts) {
  if (!amounts.is_mapping()) return amounts;
  yaml::YamlValue list = yaml::new_sequence(amounts);
  for (yaml::YamlField& amount : amounts.entries) {
    const yaml::YamlValue position{.where = amount.where};
    yaml::YamlValue& item = list.items.emplace_back(yaml::new_mapping(position));
    yaml::YamlValue& resource = yaml::set(item, "discrete_resource_spec", yaml::new_mapping(position));
    yaml::set(resource, "kind", yaml::new_text(amount.key, position));
    yaml::set(resource, "value", std::move(amount.value));
  }
  return list;
}

/// In the spec, a mount is a volume by default, and a name of one letter is not a drive of Windows.
void complete_mount(yaml::YamlValue& mount) {
  const std::vector<std::string> parts = docker::split_template(mount.text, ':');
  const bool has_short_name = parts.size() > 1 && parts[0].size() == 1 && text::is_ascii_alnum(parts[0][0]);
  if (has_short_name && (parts.size() == 2 || (parts.size() == 3 && (parts[2] == "ro" || parts[2] == "rw")))) {
    mount = yaml::new_mapping(mount);
    yaml::set(mount, "source", yaml::new_text(parts[0], mount));
    yaml::set(mount, "target", yaml::new_text(parts[1], mount));
    if (parts.back() == "ro") yaml::set(mount, "read_only", yaml::new_plain("true", mount));
  }
  if (mount.is_mapping() && mount.find("type") == nullptr) yaml::set(mount, "type", yaml::new_text("volume", mount));
}

/// Rewrites the forms that only the spec has. `key` is the one that the spec uses.
yaml::YamlValue in_form_of_compose(std::string_view key, yaml::YamlValue value) {
  const auto has_dollar = [](const yaml::YamlField& entry) { return entry.key.find('$') != std::string::npos; };
  if (key == "generic") return generic_resources_of(std::move(value));
  if ((key == "env" || key == "labels") && std::ranges::any_of(value.entries, has_dollar))
    return as_assignments(std::move(value));  // Only in a list can a name have a variable.
  if (key == "volumes") std::ranges::for_each(value.items, complete_mount);
  if (key != "where" || !value.is_scalar()) return value;
  yaml::YamlValue list = yaml::new_sequence(value);
  list.items.push_back(std::move(value));
  return list;
}

/// Reads the table of one service in one file.
class ServiceTable {
 public:
  ServiceTable(Decoder& decoder, const Path& path, text::SourceRange where)
      : decoder_(decoder), path_(path), keys_{yaml::new_mapping({.where = where})} {}

  model::ComposeKeys take_from(toml::table& table) && {
    for (const Item& item : items_of(table)) {
      const std::string key(item.key);
      const std::string_view path = key == "restart" && !item.value->is_table() ? item.key : compose_path_of(key);
      if (path.empty()) {
        claim(key, item, {key});
        continue;
      }
      add(item, docker::split_template(path, '.'), {key});
      table.erase(key);
    }
    return std::move(keys_);
  }

 private:
  /// Returns false if another key has the setting already.
  bool claim(std::string_view key, const Item& item, const KeyPath& written) {
    const std::string_view setting = setting_of(key);
    const auto [first, is_new] = keys_.written.emplace(setting, written);
    if (!is_new) {
      decoder_.error("conflicting-keys", item.where,
                     fmt::format("{}: {} and {} are two keys for one setting", path_.text(), dotted_path(first->second),
                                 dotted_path(written)),
                     "keep one of them");
      return false;
    }
    const bool is_global = item.value->value_or(std::string()).starts_with("global") || item.value->value_or(false);
    return setting != "deploy.mode" || !is_global || claim("replicas", item, written);
  }

  /// Compose has the value at `path`, and the spec at `written`.
  void add(const Item& item, KeyPath path, const KeyPath& written) {
    if (path.size() == 4 && path[2] == "reservations" && path[3] == "generic") path[3] = "generic_resources";
    const toml::table* table = item.value->as_table();
    const bool is_group = table != nullptr && text::is_listed(dotted_path(path), kGroups);
    if ((!is_group || path.size() == 3) && !claim(dotted_path(path), item, written)) return;
    if (!is_group) return put(item, path, written);
    for (const Item& each : items_of(*table))
      if (!report_own_key(each, path, written)) add(each, with_key(path, each.key), with_key(written, each.key));
  }

  /// Returns true, with an error, if a group such as `placement` has a key of the service itself, such as `regions`.
  bool report_own_key(const Item& item, const KeyPath& group, const KeyPath& written) {
    const auto own = std::ranges::find_if(kServiceRecord.fields, [&](const Field& field) {
      return field.name == item.key || (!item.key.empty() && field.extra.also == item.key);
    });
    if (own == kServiceRecord.fields.end() ||
        docker::find_compose_key("services.*." + dotted_path(group), item.key) != nullptr)
      return false;
    decoder_.error("unknown-key", item.where,
                   fmt::format("unknown key {} in {}.{}", item.key, path_.text(), dotted_path(written)),
                   fmt::format("write it as `{}`, directly in the table of the service", own->name));
    return true;
  }

  void put(const Item& item, const KeyPath& path, const KeyPath& written) {
    const yaml::YamlValue position{.where = item.where};
    const docker::KeyBranch* branch = docker::compose_key_tree().entry("services")->entry("*");
    yaml::YamlValue* value = &keys_.tree;
    for (const std::string& key : path) {
      if (value->find(key) == nullptr) value->entries.push_back({key, item.where, yaml::new_mapping(position)});
      value = yaml::value_in(*value, key);
      if (branch != nullptr) branch = branch->entry(key);
    }
    const std::string name = dotted_path(written);
    const yaml::YamlValue converted = compose_value(decoder_, *item.value, branch, {&path_, name});
    *value = in_form_of_compose(written.size() == 1 || item.key == "generic" ? item.key : "", converted);
  }

  static KeyPath with_key(KeyPath keys, std::string_view key) {
    keys.emplace_back(key);
    return keys;
  }

  /// The keys in these mappings are settings of their own.
  static constexpr std::string_view kGroups =
      " deploy deploy.placement deploy.resources deploy.resources.limits deploy.resources.reservations ";

  Decoder& decoder_;
  const Path& path_;
  model::ComposeKeys keys_;
};

void take_services(Decoder& decoder, toml::table& services, const Path& path, ComposeSettings& settings) {
  for (const Item& item : items_of(services)) {
    toml::table* table = services.get_as<toml::table>(item.key);
    if (table == nullptr) continue;
    const Path service{&path, item.key};
    model::ComposeKeys later = ServiceTable(decoder, service, item.where).take_from(*table);
    model::ComposeKeys& keys = settings.services[std::string(item.key)];
    extend_value(keys.tree, std::move(later.tree));
    later.written.merge(keys.written);
    keys.written = std::move(later.written);
  }
}

/// A location may be called `networks`, and a network may be called `workers`.
bool is_location(const toml::table& table, const docker::KeyBranch& object) {
  const auto is_key_of_compose = [&](const Item& item) {
    return std::ranges::count(object.below, item.key, &docker::KeyBranch::name) > 0;
  };
  return yields_role(table) && !std::ranges::all_of(items_of(table), [&](const Item& item) {
           return item.value->is_table() && std::ranges::all_of(items_of(*item.value->as_table()), is_key_of_compose);
         });
}

}  // namespace

void take_compose_settings(Decoder& decoder, toml::table& stack, const Path& path, ComposeSettings& settings) {
  if (toml::table* services = stack.get_as<toml::table>("services"))
    take_services(decoder, *services, {&path, "services"}, settings);

  yaml::YamlValue objects = yaml::new_mapping();
  for (const Item& item : items_of(stack)) {
    if (std::ranges::count(kObjectSections, item.key) == 0 || !item.value->is_table()) continue;
    const docker::KeyBranch* section = docker::compose_key_tree().entry(item.key);
    if (is_location(*item.value->as_table(), *section->entry("*"))) continue;
    objects.entries.push_back(
        {std::string(item.key), item.where, compose_value(decoder, *item.value, section, {&path, item.key})});
  }
  for (const yaml::YamlField& section : objects.entries) stack.erase(section.key);
  extend_value(settings.objects, std::move(objects));
}

}  // namespace planner::layout
