#pragma once
// Writes `environment`, `labels` and `sysctls` as lists of NAME=value. Docker and Compose replace variables in the
// items of a list, but not in the keys of a mapping.
#include <memory>
#include <string_view>

#include "planner/base/text/open_text.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::docker {

/// Returns the open text of the item NAME=value, given that of its value. It is null if `value` is.
std::shared_ptr<const text::OpenText> open_item(std::string_view name,
                                                const std::shared_ptr<const text::OpenText>& value);

/// Says which entries become a name without `=`. In `environment`, NAME and NAME= mean different things.
enum class BareEntry { null, empty };

void make_list_of_entries(yaml::YamlValue& mapping, BareEntry bare);

}  // namespace planner::docker
