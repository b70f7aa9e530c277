#pragma once
// What a user writes down so that a part whose state is not known gets a verdict.
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

/// True for a recognised cluster whose settings may change the rule of its system.
bool has_doubted_rule(const Part& part);

/// What the input must say so that the state of the part is known, as a clause that starts in lower case.
std::string words_to_settle(const model::Cluster& cluster, const Part& part, Cause cause);

/// The lines that settle it, with the most likely values: for a spec, or the commands for a running Swarm. May be
/// empty.
std::vector<std::string> lines_to_settle(const model::Cluster& cluster, const Part& part, Cause cause);

}  // namespace planner::application
