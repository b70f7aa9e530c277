#pragma once
// What the author of a compose file probably meant by a key that does not exist at its place.
#include <string>
#include <string_view>

#include "planner/base/text/statement.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::docker {

/// The place of the key: its pattern in the table of keys, and its path in the file.
struct KeyPlace {
  std::string_view pattern;  // "services.*.deploy"
  std::string_view path;     // "services.shop.deploy"
};

/// "move it to services.shop", "did you mean replicas?"; empty if nothing is near.
text::Statement cure_of_unknown_key(const KeyPlace& place, std::string_view key, const yaml::YamlValue& value);

}  // namespace planner::docker
