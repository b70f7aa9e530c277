#pragma once
// Parses YAML into a tree of values. Limits the size, so that aliases cannot make a small file huge.
#include <optional>
#include <string_view>
#include <vector>

#include "planner/base/text/allowances.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

struct YamlReading {
  std::optional<YamlValue> root;            // of the first document; nullopt if the text is invalid or too large
  std::vector<text::Finding> findings;      // the reason: invalid-syntax or too-large
  std::vector<text::Finding> refused;       // what Docker's parser refuses: duplicate keys, keys that are not strings,
                                            // merges of other values than mappings; only message and position
  std::vector<text::Allowance> allowances;  // comments that silence a rule
  std::optional<text::SourceRange> more;    // the line after which another document begins
};

/// Accepts at most 4 MiB, 100 levels and a million values; each alias counts with all its content.
YamlReading read_yaml(std::string_view yaml, std::string_view file);

}  // namespace planner::yaml
