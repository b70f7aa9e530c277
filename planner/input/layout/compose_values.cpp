#include "planner/input/layout/compose_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>
#include <utility>

#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::layout {
namespace {

/// Returns true if the keys of the mapping are names whose values are not mappings, as with labels.
bool has_plain_names(const docker::KeyBranch* branch) {
  if (branch == nullptr) return false;
  if (branch->name == "annotations" || branch->name == "storage_opt")
    return true;  // Swarm lacks these, so the table of keys has no rows below them.
  const auto any_name = std::ranges::find(branch->below, "*", &docker::KeyBranch::name);
  return any_name != branch->below.end() && (any_name->key->value.shapes & docker::kMap) == 0;
}

bool takes_text(const docker::KeyBranch* branch) {
  if (branch == nullptr) return false;
  const docker::Value& value = branch->key->value;
  return value.shapes != docker::kAny && (value.shapes & docker::kText) != 0 && value.form != docker::Form::processors;
}

/// TOML reads 1.10 as 1.1, and 2.0 as 2.
yaml::YamlValue fraction_value(Decoder& decoder, const toml::value<double>& number, const docker::KeyBranch* branch,
                               const Path& path) {
  std::string printed = fmt::format("{}", *number);
  const bool is_changed = std::ssize(printed) != range_of(number).length || *number == std::floor(*number);
  if (is_changed && takes_text(branch))
    decoder.error("wrong-type", range_of(number),
                  path.text() + ": this is a number, so the service would not get its digits as they are written",
                  "put it in quotes");
  return yaml::new_plain(std::move(printed));
}

/// TOML reads the key traefik.enable as a table traefik that has the key enable.
struct DottedNames {
  Decoder& decoder;
  const docker::KeyBranch& branch;
  const Path& path;
  yaml::YamlValue mapping = yaml::new_mapping();
  std::set<std::string> names = {};

  void add(const toml::table& table, const std::string& prefix) {
    for (const Item& item : items_of(table)) {
      const std::string name = prefix + std::string(item.key);
      if (const toml::table* inner = item.value->as_table(); inner != nullptr && !inner->empty())
        add(*inner, name + ".");
      else if (names.insert(name).second)
        mapping.entries.push_back(
            {name, item.where, compose_value(decoder, *item.value, branch.entry(name), {&path, name})});
      else
        decoder.error("conflicting-keys", item.where,
                      fmt::format("{} has the name {} twice, with and without quotes", path.text(), name),
                      "keep one of them");
    }
  }
};

yaml::YamlValue table_value(Decoder& decoder, const toml::table& table, const docker::KeyBranch* branch,
                            const Path& path) {
  if (has_plain_names(branch)) {
    DottedNames names{decoder, *branch, path};
    names.add(table, "");
    return std::move(names.mapping);
  }
  yaml::YamlValue mapping = yaml::new_mapping();
  for (const Item& item : items_of(table)) {
    const docker::KeyBranch* below = branch == nullptr ? nullptr : branch->entry(item.key);
    mapping.entries.push_back(
        {std::string(item.key), item.where, compose_value(decoder, *item.value, below, {&path, item.key})});
  }
  return mapping;
}

}  // namespace

yaml::YamlValue compose_value(Decoder& decoder, const toml::node& node, const docker::KeyBranch* branch,
                              const Path& path) {
  yaml::YamlValue value;
  if (const toml::table* table = node.as_table()) {
    value = table_value(decoder, *table, branch, path);
  } else if (const toml::array* array = node.as_array()) {
    const docker::KeyBranch* item = branch == nullptr || branch->items() == nullptr ? branch : branch->items();
    value = yaml::new_sequence();
    for (const toml::node& each : *array) value.items.push_back(compose_value(decoder, each, item, path));
  } else if (node.is_string()) {
    value = yaml::new_text(node.as_string()->get());
  } else if (node.is_integer()) {
    value = yaml::new_integer(node.as_integer()->get());
  } else if (node.is_floating_point()) {
    value = fraction_value(decoder, *node.as_floating_point(), branch, path);
  } else if (node.is_boolean()) {
    value = yaml::new_flag(node.as_boolean()->get());
  } else {
    decoder.error("wrong-type", range_of(node), path.text() + ": Compose has no dates or times", "put it in quotes");
  }
  value.where = range_of(node);
  return value;
}

yaml::YamlValue as_assignments(yaml::YamlValue pairs) {
  const auto is_scalar = [](const yaml::YamlField& entry) { return entry.value.is_scalar(); };
  if (!pairs.is_mapping() || !std::ranges::all_of(pairs.entries, is_scalar)) return pairs;
  yaml::YamlValue list = yaml::new_sequence(pairs);
  for (const yaml::YamlField& entry : pairs.entries)
    list.items.push_back(yaml::new_text(entry.key + "=" + entry.value.text, entry.value));
  return list;
}

void extend_value(yaml::YamlValue& base, yaml::YamlValue later, std::string_view key) {
  if (base.is_mapping() && later.is_mapping()) {
    for (yaml::YamlField& entry : later.entries) {
      yaml::YamlValue* known = yaml::value_in(base, entry.key);
      if (known == nullptr) {
        base.entries.push_back(std::move(entry));
        continue;
      }
      std::ranges::find(base.entries, entry.key, &yaml::YamlField::key)->where = entry.where;
      extend_value(*known, std::move(entry.value), entry.key);
    }
    return;
  }
  if (key == "environment" || key == "labels") {  // In a list, the last entry of a name counts.
    base = as_assignments(std::move(base));
    later = as_assignments(std::move(later));
    if (later.is_sequence()) later.items.insert(later.items.begin(), base.items.begin(), base.items.end());
  }
  base = std::move(later);
}

}  // namespace planner::layout
