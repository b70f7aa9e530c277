#pragma once
// This file decides whether the user's application survived a drill, which is a deliberate failure in a test Swarm on
// this machine. It also finds the inconclusive drills, which neither confirm nor refute the prediction of
// `swarmplan report`. `plan` describes the test Swarm and all its drills, and `drill` is one of them, with its
// prediction. `seen` holds the observations of the whole run (RehearsalSeen), of that drill (DrillSeen), or of the
// application's requests, writes and tasks in that drill (ApplicationSeen).
#include <string>

#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// The values are ordered from best to worst.
enum class Survival { kept_working, recovered, not_known, stopped, lost_data };

/// Classifies the result of a drill, which must have run with the user's application.
Survival survival_of(const Drill& drill, const ApplicationSeen& seen);

/// Returns true if the application seemed to stop, but the machine was so busy that it may only have been slow.
bool may_only_be_slow(const Drill& drill, const ApplicationSeen& seen);

/// Returns true if the drill went badly, but the load on the machine may be the cause.
bool is_inconclusive_by_load(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen);

/// Returns why the drill is inconclusive, or an empty string if it is conclusive.
std::string uncertainty_about(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen);

/// Returns true if uncertainty_about gives a reason for any drill.
bool has_inconclusive_drill(const RehearsalPlan& plan, const RehearsalSeen& seen);

}  // namespace planner::drills
