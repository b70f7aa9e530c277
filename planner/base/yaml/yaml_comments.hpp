#pragma once
// Finds the comments of a YAML file in its text, since libyaml drops them.
#include <vector>

#include "planner/base/text/allowances.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/yaml/yaml_nodes.hpp"

namespace planner::yaml {

/// Returns the comments in the order of the text. `index` holds the text and its line offsets. `nodes` are its parsed
/// nodes, which show where a # is part of a string.
std::vector<text::Comment> comments_of(const text::TextIndex& index, const std::vector<YamlNode>& nodes);

}  // namespace planner::yaml
