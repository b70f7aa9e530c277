#pragma once
// Names the keys and values of a spec in a way that does not depend on how its tables are written.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/source_range.hpp"

namespace planner::toml_text {

struct KeyPath {
  text::SourceRange where;  // the start of a key, or of its value
  std::string path;         // "goals.survive"; an item of a list has the path of the list
};

/// Sorted by position; of those that begin together, the outer one is first.
std::vector<KeyPath> key_paths(std::string_view toml);

}  // namespace planner::toml_text
