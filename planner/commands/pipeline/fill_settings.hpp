#pragma once
// Gives the variables in one setting of an open stack their values, with the meaning that they have in Compose.
#include "planner/commands/pipeline/unset_variables.hpp"

namespace planner::pipeline {

/// No variable remains, and the text is escaped for Docker and Swarm.
void fill_for_swarm(const deployment::StackSetting& setting, const model::StackInput& input, UnsetVariables& unset);

/// Returns the `content` of an object in this top-level section. Docker never reads it, so nothing is escaped.
std::string filled_content(const text::OpenText& content, const std::string& section, UnsetVariables& unset);

/// The variables without a value remain for Compose.
void fill_for_hosts(const deployment::StackSetting& setting, const model::StackInput& input, UnsetVariables& unset);

}  // namespace planner::pipeline
