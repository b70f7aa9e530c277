#pragma once
// Edits a YAML text so that it parses to a given tree, and leaves the unchanged parts as they are written. The caller
// makes that tree by changing a copy of the parsed one, in which each key and value records its position in the text.
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

/// A new key or scalar, which is not in the text yet, has this position.
constexpr text::SourceRange kNotWritten{.line = 0};

/// Has an entry for each key that the caller has changed, under its path, such as {"services", "web", "build"}. If the
/// key was removed, the value is a comment to write in its place. The comment may be empty. For a key that was added or
/// given a new value, only the path matters.
using ChangedPaths = std::map<std::vector<std::string_view>, std::string_view>;

struct Rewritten {
  std::string yaml;
  std::vector<std::string_view> kept_comments;  // These comments of the old text must still be present in `yaml`.
};

/// Rewrites `yaml`, which parses to `before`, so that it parses to `wanted`. The text must come from text::framed(),
/// which puts a line break before the first line. The function may add empty mappings to `wanted`: if the anchor
/// `&base` gains a mapping `deploy`, a service with `<<: *base` that must not inherit it gets `deploy: {}`. The caller
/// must check that the result parses to `wanted`.
Rewritten rewrite_yaml(std::string_view yaml, const YamlValue& before, YamlValue& wanted, const ChangedPaths& changed);

}  // namespace planner::yaml
