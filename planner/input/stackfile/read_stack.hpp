#pragma once
// Reads a user's stack file: services, objects, and how deploy treats each key.
#include <optional>
#include <string_view>
#include <vector>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

struct StackReading {
  std::optional<StackFile> stack;       // nullopt if the text is not YAML or too large
  std::vector<text::Finding> findings;  // the reason: invalid-syntax or too-large
};

/// Reads the content of a stack file. What `docker stack deploy` refuses is in StackFile::refused and ::troubles.
StackFile read_stack(yaml::YamlValue root, std::string_view file);

/// Accepts all YAML that parses. Limits: planner/base/yaml/yaml_tree.hpp.
StackReading read_stack_file(std::string_view yaml, std::string_view file);

/// The stack file as it is deployed from a shell that sets none of its variables.
/// Leaves `environment` and values with an empty default as they are. Returns nullopt if nothing else has a default.
std::optional<StackFile> with_defaults(const StackFile& file);

/// True for a trouble with a dollar sign. The values that take the place of variables do not show it any more.
bool is_about_dollar(const StackTrouble& trouble);

/// True for a trouble that only the text of a file shows, and not a tree that is made of it: a tag, a second document.
bool is_about_text(const StackTrouble& trouble);

}  // namespace planner::stackfile
