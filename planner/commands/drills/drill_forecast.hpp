#pragma once
// Predicts the services in a drill with the forecast of `simulate`.
#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/failure/simulation.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/commands/drills/rehearsal.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drills {

/// Adds the tasks in each zone at every moment, and the services to force-update afterwards. Includes placeholder
/// services, because a rehearsal runs them. Adds nothing if the spec has no services, or if the result depends on which
/// manager leads.
void predict_services(const model::Cluster& booted, const stackfile::Stack& stack, const failure::Failure& failure,
                      const failure::Simulation& simulation, Drill& drill);

}  // namespace planner::drills
