// Merges compose files as docker compose does: merges mappings key by key, appends lists, and takes scalars from the
// later file. An entry that a list has twice appears once. !reset removes a key, and !override replaces its value. The
// path of a key chooses the other rules. Stack files are merged in another way: see merge_as_deploy.cpp.
// Source: github.com/compose-spec/compose-go override.
#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// The row of a key. It is null below the rows of the table.
using Row = const docker::KeyBranch*;

Row row_below(Row row, std::string_view key) { return row == nullptr ? nullptr : row->entry(key); }

std::string_view path_of(Row row) { return row == nullptr || row->key == nullptr ? "" : row->key->path; }

std::string text_in(const yaml::YamlValue& map, std::string_view key) {
  const yaml::YamlValue* value = map.get(key);
  return value == nullptr ? "" : value->text;
}

/// Equal values have equal texts.
std::string whole_text(const yaml::YamlValue& value) {
  std::string text = value.text + "\n";
  for (const yaml::YamlValue& item : value.items) text += whole_text(item);
  for (const yaml::YamlField& entry : value.entries) text += entry.key + ":" + whole_text(entry.value);
  return text;
}

std::string target_of_mount(const yaml::YamlValue& mount) {
  const std::vector<std::string> parts = docker::split_template(mount.text, ':');
  std::string target = mount.is_mapping() ? text_in(mount, "target") : parts[parts.size() > 1 ? 1 : 0];
  while (target.ends_with('/')) target.pop_back();
  return target;
}

std::string target_of_grant(const yaml::YamlValue& grant, std::string_view folder) {
  const std::string target = text_in(grant, grant.find("target") != nullptr ? "target" : "source");
  return target.starts_with('/') ? target : std::string(folder) + target;
}

/// A later file changes the target of a published port. Compose would keep both, and fail to start the container.
std::string identity_of_port(const yaml::YamlValue& port, bool across_files) {
  const std::string published = text_in(port, "published"), protocol = text_in(port, "protocol");
  return published + ":" + (across_files && !published.empty() ? "" : text_in(port, "target")) + "/" +
         (protocol.empty() ? "tcp" : protocol);
}

/// Of the items of a list that have the same result, only one stays.
std::string identity_of(const yaml::YamlValue& item, std::string_view list, bool across_files,
                        const Conversion* conversion) {
  if (list == "services.*.ports" && item.is_mapping()) return identity_of_port(item, across_files);
  if (list == "services.*.volumes") return target_of_mount(item);
  if (list == "services.*.secrets") return target_of_grant(item, "/run/secrets/");
  if (list == "services.*.configs") return target_of_grant(item, "/");
  if (list == "services.*.env_file" || list == "services.*.label_file") {  // One name may be in several folders.
    const std::string path = item.is_scalar() ? item.text : text_in(item, "path");
    return conversion == nullptr ? path : conversion->from_spec(item.where, path);
  }
  const yaml::YamlValue* resource = item.get("discrete_resource_spec");
  return resource != nullptr ? text_in(*resource, "kind") : whole_text(item);
}

bool has_unique_items(Row row) {
  const std::string_view list = path_of(row);
  return list == "services.*.volumes" || list == "services.*.secrets" || list == "services.*.configs" ||
         (!list.empty() && row->key->value.has(docker::kOnce));
}

bool resets(const yaml::YamlValue& value, Row row) {
  return value.tag == "!reset" || (value.is_null() && !path_of(row).empty() && is_replaced_whole(*row->key));
}

/// A name without a value replaces a value too.
bool has_pairs(Row row) {
  const std::string_view path = path_of(row);
  return path.ends_with(".environment") || path.ends_with(".labels") || path.ends_with(".sysctls");
}

/// The options of a log driver do not apply to another one.
bool has_other_log_driver(Row row, const yaml::YamlValue& base, const yaml::YamlValue& over) {
  return path_of(row) == "services.*.logging" && base.find("driver") != nullptr && over.find("driver") != nullptr &&
         text_in(base, "driver") != text_in(over, "driver");
}

class Merger {
 public:
  explicit Merger(Conversion* conversion, std::string service = {})
      : conversion_(conversion), service_(std::move(service)) {}

  void merge(yaml::YamlValue& base, yaml::YamlValue over, Row row) {
    const bool is_whole = over.tag == "!override" || (!path_of(row).empty() && is_replaced_whole(*row->key));
    if (over.is_null() && !is_whole) return;
    if (!is_whole && base.is_sequence() && over.is_sequence()) return merge_lists(base, std::move(over), row);
    if (!is_whole && base.is_mapping() && over.is_mapping() && !has_other_log_driver(row, base, over))
      return merge_mappings(base, std::move(over), row);
    base = tidied(std::move(over), row);
  }

 private:
  /// Returns the value without its tags and its repeated items. The tags have done their work, and must not act again
  /// when the result is merged into another project.
  yaml::YamlValue tidied(yaml::YamlValue value, Row row) {
    value.tag.clear();
    if (has_unique_items(row)) add_items(value, std::exchange(value.items, {}), row, false);
    if (!value.is_mapping()) return value;
    yaml::YamlValue whole = yaml::new_mapping(value);
    whole.open = value.open;
    merge_mappings(whole, std::move(value), row);
    return whole;
  }

  void merge_mappings(yaml::YamlValue& base, yaml::YamlValue over, Row row) {
    const bool was_empty = base.entries.empty();
    for (yaml::YamlField& entry : over.entries) {
      const Row below = row_below(row, entry.key);
      if (path_of(row) == "services") service_ = entry.key;
      yaml::YamlValue* old = was_empty ? nullptr : yaml::value_in(base, entry.key);
      if (resets(entry.value, below))
        yaml::take(base, entry.key);
      else if (old == nullptr)
        base.entries.push_back({std::move(entry.key), entry.where, tidied(std::move(entry.value), below)});
      else if (has_pairs(row))
        *old = std::move(entry.value);
      else
        merge(*old, std::move(entry.value), below);
    }
  }

  void merge_lists(yaml::YamlValue& base, yaml::YamlValue over, Row row) {
    if (path_of(row) == "networks.*.ipam.config") return merge_subnets(base, std::move(over), row->items());
    add_items(base, tidied(std::move(over), row).items, row, true);
  }

  /// The later list says which subnets there are. One that both lists have keeps its other settings.
  void merge_subnets(yaml::YamlValue& base, yaml::YamlValue over, Row row) {
    const std::vector<yaml::YamlValue> earlier = std::exchange(base.items, {});
    for (yaml::YamlValue& range : over.items) {
      const auto same = std::ranges::find(earlier, text_in(range, "subnet"),
                                          [](const yaml::YamlValue& each) { return text_in(each, "subnet"); });
      merge(base.items.emplace_back(same == earlier.end() ? yaml::YamlValue() : *same), std::move(range), row);
    }
  }

  /// An item that the list has already takes the place of the earlier one.
  void add_items(yaml::YamlValue& list, std::vector<yaml::YamlValue> items, Row row, bool across_files) {
    std::map<std::string, std::size_t> places;
    for (std::size_t i = 0; i < list.items.size(); ++i)
      places.emplace(identity_of(list.items[i], path_of(row), across_files, conversion_), i);
    for (yaml::YamlValue& item : items) {
      if (item.tag == "!reset") continue;
      const std::string identity = identity_of(item, path_of(row), across_files, conversion_);
      const auto place = places.find(identity);
      if (place == places.end()) {
        if (!across_files) places.emplace(identity, list.items.size());
        list.items.push_back(std::move(item));
      } else if (path_of(row) == "services.*.ports") {
        replace_port(list.items[place->second], std::move(item), across_files);
      } else {
        if (conversion_ != nullptr) note_lost_variables(list.items[place->second], item, row);
        if (conversion_ != nullptr && !across_files && path_of(row) == "services.*.volumes")
          conversion_->left_out(list.items[place->second], "services." + service_ + ".volumes",
                                "the mount: a later one has the same target, and replaces it as in Compose");
        list.items[place->second] = std::move(item);
      }
    }
  }

  /// With other values, the earlier item might stay in the list.
  void note_lost_variables(const yaml::YamlValue& earlier, const yaml::YamlValue& later, Row row) {
    if (!earlier.open || !earlier.is_scalar()) return;
    model::VariableNames names = docker::names_in(earlier.open->parts);
    for (const std::string& name : docker::names_in(open_parts(later))) names.erase(name);
    const std::string_view list = path_of(row);
    fix_variables(*conversion_, later, names,
                  "services." + service_ + "." + std::string(list.substr(list.rfind('.') + 1)));
  }

  /// Swarm has one port for all addresses. So of two equal ports in one file, one that is meant for all of them stays.
  void replace_port(yaml::YamlValue& earlier, yaml::YamlValue later, bool across_files) {
    if (conversion_ != nullptr) fix_numbers(earlier, later);
    if (across_files || (!is_for_all_addresses(earlier) && is_for_all_addresses(later))) earlier = std::move(later);
  }

  bool is_for_all_addresses(const yaml::YamlValue& port) const {
    if (conversion_ == nullptr) return true;
    const auto address = conversion_->port_addresses.find(port.where);
    return address == conversion_->port_addresses.end() || docker::is_every_address(address->second);
  }

  /// If only their values make two ports equal, then other values would give the stack both.
  void fix_numbers(yaml::YamlValue& earlier, yaml::YamlValue& later) {
    for (const std::string_view key : {"published", "target"}) {
      yaml::YamlValue *one = yaml::value_in(earlier, key), *other = yaml::value_in(later, key);
      if (one == nullptr || other == nullptr || one->text != other->text ||
          docker::print_template(open_parts(*one)) == docker::print_template(open_parts(*other)))
        continue;
      for (yaml::YamlValue* number : {one, other}) fix_value(*conversion_, *number, "services." + service_ + ".ports");
    }
  }

  Conversion* conversion_;
  std::string service_;  // the one that is being merged
};

void remove_replaced_below(yaml::YamlValue& base, const yaml::YamlValue& over, Row row) {
  for (const yaml::YamlField& entry : over.entries) {
    const Row below = row_below(row, entry.key);
    if (resets(entry.value, below) || entry.value.tag == "!override")
      yaml::take(base, entry.key);
    else if (yaml::YamlValue* old = yaml::value_in(base, entry.key))
      remove_replaced_below(*old, entry.value, below);
  }
}

}  // namespace

bool is_replaced_whole(const docker::ComposeKey& key) {
  return key.path == "services.*.command" || key.path == "services.*.entrypoint" ||
         key.path == "services.*.healthcheck.test";
}

void merge_compose(yaml::YamlValue& base, yaml::YamlValue over, Conversion* conversion) {
  Merger(conversion).merge(base, std::move(over), &docker::compose_key_tree());
}

void merge_service(Conversion& conversion, const std::string& name, yaml::YamlValue& base, yaml::YamlValue over) {
  Merger(&conversion, name).merge(base, std::move(over), docker::compose_key_tree().entry("services")->entry(name));
}

void remove_replaced(yaml::YamlValue& base, const yaml::YamlValue& over) {
  remove_replaced_below(base, over, &docker::compose_key_tree());
}

}  // namespace planner::compose
