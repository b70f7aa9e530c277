#pragma once
// Says how each stack of a spec with [stacks] is written and deployed.
#include <string>
#include <vector>

#include "planner/output/report/story/report.hpp"

namespace planner::deployment {

/// Returns the input for the emitters of one stack file. `stack` must have StackSource::content.
report::Report report_on_stack(const report::Report& all, const model::StackSource& stack);

/// Returns the stacks in the order of their deploys.
std::vector<model::StackSource> stacks_in_order(const model::Cluster& cluster);

/// Returns the path of the stack's file in the folder of a plan: "stacks/shop.yml".
std::string planned_file_of(const model::StackSource& stack);

/// Returns true if planned_file_of gives this path for some stack of [stacks].
bool is_file_of_listed_stack(std::string_view path);

}  // namespace planner::deployment
