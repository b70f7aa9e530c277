#pragma once
// The stack with its variables, in the grammar of Compose. The plan writes it, and the deploy fills it in.
#include <string>
#include <string_view>

#include "planner/base/docker/template.hpp"
#include "planner/output/deployment/stack_settings.hpp"
#include "planner/rules/facts.hpp"

namespace planner::deployment {

/// Returns what was read for the stack of a service, which may be nothing. With one stack, the service does not matter.
const model::StackInput& input_of(const model::Cluster& cluster, std::string_view service = {});

/// Returns the values of the env files, the command line and the shell.
const model::Variables& values_of(const model::StackInput& input);

/// The facts are those of one stack.
model::Cluster cluster_with_variables(const rules::Facts& facts);
stackfile::Stack stack_with_variables(const rules::Facts& facts);

docker::Template parts_in(std::string_view text);

/// Returns what Docker must get, so that the service of a Swarm gets the `filled` text of a setting.
std::string escaped_for_swarm(const StackSetting& setting, const std::string& filled);

}  // namespace planner::deployment
