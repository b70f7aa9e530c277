#pragma once
// Writes one step of NEXT.md, the setup guide that `swarmplan plan` generates. The step lists the prerequisites of the
// stack that no generated script creates, such as bind mount paths, volume drivers and external networks.
#include "planner/output/languages/languages.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// Returns the step as item `number` of the guide. `facts` holds the user's nodes and services, and the analysis of
/// which failures they survive. The step also lists the conditions under which the report's conclusions hold. The
/// result is empty if there is nothing to list.
Markdown preparation_step(const rules::Facts& facts, int number);

/// Returns the step with the lines that publish the ports without which nobody reaches the application, if any.
Markdown ports_step(std::span<const text::Finding> findings, int number);

}  // namespace planner::emit
