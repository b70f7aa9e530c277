#include "planner/input/stackfile/secret_variables.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::stackfile {

std::map<std::string, std::string> variables_of_secrets(const model::Cluster& cluster) {
  std::map<std::string, std::string> variables;
  for (const model::StackSource& stack : cluster.stacks)
    for (const model::ComposeChange& change : stack.content ? stack.content->changes : cluster.changes) {
      if (!change.explanation.starts_with(kSecretOfVariable)) continue;
      const std::string variable = change.explanation.substr(kSecretOfVariable.size());
      if (!std::ranges::all_of(variable, docker::in_variable)) continue;  // A shell could not read it.
      for (const yaml::YamlField& secret : (stack.content ? stack.content->objects : cluster.objects).secrets)
        if (change.path == fmt::format("secrets.{}.environment", secret.key))
          variables[read_object(secret).name.value_or(secret.key)] = variable;
    }
  return variables;
}

}  // namespace planner::stackfile
