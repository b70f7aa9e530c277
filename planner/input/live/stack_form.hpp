#pragma once
// Writes the spec of a service with the keys of a stack file, by the table of known settings.
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/live/known_settings.hpp"
#include "planner/input/live/spec_json.hpp"

namespace planner::live {

struct StackForm {
  /// Volumes, secrets and configs have their names in the Swarm, and `networks` is a list. Dollar signs are doubled.
  yaml::YamlValue keys;
  /// The spec has these fields, for which a stack file has no key. Each is a path in the Engine API.
  std::vector<std::string> unknown;
};

StackForm stack_form_of(Spec spec);

/// Returns the value of a setting such as "deploy.replicas" in StackForm::keys, or null.
const yaml::YamlValue* value_below(const yaml::YamlValue& keys, std::string_view name);

/// Returns one value in a form other than `parts` or `mode`, or null if it is absent or has another type.
yaml::YamlValue written_as(Form form, const Spec& value);

/// Returns a text that `docker stack deploy` leaves as it is.
yaml::YamlValue literal(const std::string& text);

/// Adds the key only if the text is not empty.
void add_text(yaml::YamlValue& map, std::string_view key, const std::string& text);

/// Returns a text such as "90s" or "250ms".
std::string duration_text(std::int64_t nanoseconds);

}  // namespace planner::live
