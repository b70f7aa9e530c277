#pragma once
// Applies the advice of the command `suggest` to a spec, the TOML file that describes a Swarm. It sets the suggested
// managers and the heartbeat period that they need, and finds the side effects. If the input is a running Swarm, the
// result is a new spec that describes that Swarm after the change. A Suggestion holds the analysis of the present
// Swarm, the proposed role changes, and their consequences.
#include <set>
#include <string>
#include <string_view>

#include "planner/base/model/input_files.hpp"
#include "planner/output/report/moves/suggestion.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::pipeline {

/// Returns the text of the spec with the managers placed as in `target`, which gives their number in each zone. `spec`
/// is the text of the unchanged input, `before` its analysis, and `inputs` the other files and the variables with which
/// it was read. `suggestion.roles` must list the role changes; the function fills in the new machines, the heartbeat
/// and what gets worse. The new text is parsed and evaluated as a check. If it does not match `target`, or if a machine
/// that stays has changed, the result is empty and `suggestion.not_editable` says why.
std::string change_spec(std::string_view spec, const report::Report& before, const model::InputFiles& inputs,
                        const distribution::Arrangement& target, report::Suggestion& suggestion);

/// Evaluates the services of a running Swarm before and after the promotions and demotions in `suggestion.roles`, and
/// adds each regression to `suggestion.worse`.
void compare_services(report::Suggestion& suggestion);

/// Returns the host names in the lists `nodes` of the spec of `cluster`, and of its bases.
std::set<std::string> named_hosts(std::string_view spec, const model::Cluster& cluster,
                                  const model::InputFiles& inputs);

}  // namespace planner::pipeline
