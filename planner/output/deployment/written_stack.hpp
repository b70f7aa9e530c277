// The stack as the plan writes it. It has no values of variables, and Docker alone either reads it as the deploy does
// or refuses it.
#pragma once

#include <string>
#include <vector>

#include "planner/base/model/stack_variables.hpp"
#include "planner/rules/facts.hpp"

namespace planner::deployment {

struct WrittenStack {
  yaml::YamlValue tree;
  /// Docker refuses the file unless its environment has these.
  model::VariableNames required = {};
  /// It also asks for a variable whose value only swarmplan can compute.
  bool has_stand_ins = false;
  bool has_variables = false;  // These include the names without a value under `environment`.
};

/// The facts are those of one stack.
WrittenStack written_stack(const rules::Facts& facts);

/// Has the values that are known in place of their variables. It is for a rehearsal, and never for a file.
WrittenStack judged_stack(const rules::Facts& facts);

/// Does the same as written_stack for the tree of a file that Compose reads on a service host.
WrittenStack written_for_hosts(const model::Cluster& cluster, yaml::YamlValue open);

/// Returns lines that say how `docker stack deploy` alone treats the variables; none if it needs no care.
std::vector<std::string> variables_note(const rules::Facts& facts, const WrittenStack& written);

}  // namespace planner::deployment
