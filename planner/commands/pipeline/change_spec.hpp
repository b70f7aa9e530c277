#pragma once
// Gives a spec or a running Swarm the suggested managers and the heartbeat that they need, and finds out what else that
// changes.
#include <string>
#include <string_view>

#include "planner/base/model/input_files.hpp"
#include "planner/output/report/report.hpp"
#include "planner/output/report/suggestion.hpp"

namespace planner::pipeline {

/// Returns the changed spec, which is read and judged again first. If it lacks the layout of `target`, or a machine
/// that stays is no longer the same, it returns nothing, and Suggestion::not_editable says why. Needs
/// Suggestion::roles, and fills in what follows from them.
std::string change_spec(std::string_view spec, const report::Report& before, const model::InputFiles& inputs,
                        const distribution::Arrangement& target, report::Suggestion& suggestion);

/// Adds to Suggestion::worse what the new roles do to the services of a running Swarm.
void compare_services(report::Suggestion& suggestion);

}  // namespace planner::pipeline
