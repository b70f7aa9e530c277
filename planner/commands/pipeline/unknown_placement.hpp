#pragma once
// This file removes unfounded lint findings about a running Swarm. Some dumps (saved output of Docker), such as that of
// `docker service ps`, do not show the constraints and volumes of a service, so the rules can only guess where it may
// run.
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::pipeline {

/// Removes the findings about services whose placement the dump does not show. `findings` are the lint results for that
/// same dump. Keeps the findings of the rules about running tasks and about the managers' quorum.
void drop_guesses(std::vector<text::Finding>& findings, const live::Swarm& dump);

}  // namespace planner::pipeline
