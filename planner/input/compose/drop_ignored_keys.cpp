// Leaves out the keys that deploy would ignore or refuse and that no other step has converted, as the table of keys
// says (planner/base/docker/compose_keys.hpp). Reports an error if the service would not work without the key.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::compose {
namespace {

std::string_view said_by_deploy(docker::Treatment treatment) {
  switch (treatment) {
    case docker::Treatment::warned:
    case docker::Treatment::deprecated: return "docker stack deploy ignores it with a warning";
    case docker::Treatment::ignored: return "docker stack deploy silently ignores it";
    default: return "docker stack deploy refuses a file that has it";
  }
}

std::string explanation_of(const docker::ComposeKey& key) {
  if (key.instead.empty()) return std::string(said_by_deploy(key.treatment));
  constexpr std::string_view nothing = "nothing: ";
  if (key.instead.starts_with(nothing))
    return fmt::format("{}; {}", said_by_deploy(key.treatment), key.instead.substr(nothing.size()));
  return fmt::format("{}; instead, use {}", said_by_deploy(key.treatment), key.instead);
}

/// True for values without effect: `privileged: false`, `devices: []`.
bool asks_nothing(const yaml::YamlValue& value) {
  if (value.is_null()) return true;
  if (!value.is_scalar()) return value.items.empty() && value.entries.empty();
  return value.text.empty() || text::lower_case(docker::default_of(value.text).value_or("")) == "false";
}

void drop(Conversion& conversion, yaml::YamlValue& map, std::string_view table, const std::string& path);

/// Returns true if the key must be removed.
bool judge(Conversion& conversion, yaml::YamlField& entry, const docker::ComposeKey& key, const std::string& path) {
  yaml::YamlValue at = yaml::new_mapping(entry.value);
  at.where = entry.where;
  if (key.outcome == docker::Outcome::refused) {
    conversion.beyond_swarm(at, path, explanation_of(key), "write it in the form that Swarm has, or remove it");
    return conversion.errors.empty();  // After an error, later steps must see that the key was present.
  }
  if (key.treatment != docker::Treatment::taken && key.outcome != docker::Outcome::kept) {
    if (asks_nothing(entry.value)) return true;
    if (key.outcome == docker::Outcome::left_out)
      conversion.lost(at, path, explanation_of(key));
    else
      conversion.left_out(at, path, explanation_of(key));
    return true;
  }
  if (entry.value.is_mapping()) drop(conversion, entry.value, key.path, path);
  for (yaml::YamlValue& item : entry.value.items)
    if (item.is_mapping()) drop(conversion, item, std::string(key.path) + ".[]", path);
  return false;
}

void drop(Conversion& conversion, yaml::YamlValue& map, std::string_view table, const std::string& path) {
  const bool external = stackfile::is_external_object(map);
  std::erase_if(map.entries, [&](yaml::YamlField& entry) {
    if (external && entry.key == stackfile::kClusterSpecKey) return false;
    const docker::ComposeKey* key = docker::find_compose_key(table, entry.key);
    return key == nullptr || judge(conversion, entry, *key, path.empty() ? entry.key : path + "." + entry.key);
  });
}

}  // namespace

void drop_ignored_keys(Conversion& conversion, yaml::YamlValue& root) { drop(conversion, root, "", ""); }

}  // namespace planner::compose
