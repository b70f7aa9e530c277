#pragma once
// Merges a spec with the specs that it extends, its bases. A position in a base has a negative SourceRange::file, which
// toml++ carries as the path of each key and value.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/allowances.hpp"
#include "planner/base/toml_text/read_toml.hpp"

namespace planner::layout {

struct Bases {
  std::vector<std::string> paths;  // The nearest base is first. The paths begin in the folder of the given spec.
  std::vector<text::Allowance> allowances;
  std::vector<toml::table> tables;  // The farthest base is first.
};

/// Reads the bases of `spec`, which was read from `file`. If one cannot be read, `spec` gets the errors and is no
/// longer complete.
Bases read_bases(toml_text::TomlReading& spec, std::string_view file, const model::FileLookup& read);

/// Moves the entries of `later` into `base`. A copy would lose their positions.
void merge_tables(toml::table& base, toml::table& later);

}  // namespace planner::layout
