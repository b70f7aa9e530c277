#pragma once
// Gives the secrets and configs of a converted stack the names that follow their content. Docker cannot change an
// existing one, so new content needs a new name.
#include <string>

#include "planner/commands/pipeline/unset_variables.hpp"

namespace planner::pipeline {

/// Call it before the variables of `tree` are filled in. It defines the objects with `content` or `environment` that
/// the reader can create, and lists all of them in the stack.
void define_inline_objects(const model::StackInput& input, Reader reader, UnsetVariables& unset, yaml::YamlValue& tree,
                           FilledStack& stack);

/// Call it afterwards, because a name may have variables.
void name_objects(const model::StackInput& input, yaml::YamlValue& tree, FilledStack& stack);

}  // namespace planner::pipeline
