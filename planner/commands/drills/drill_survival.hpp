#pragma once
// This file decides whether the user's application survived a drill, which is a deliberate failure in a test Swarm on
// this machine. It also finds the inconclusive drills, which neither confirm nor refute the prediction of
// `swarmplan report`. `plan` describes the test Swarm and all its drills, and `drill` is one of them, with its
// prediction. `seen` holds the observations of the whole run (RehearsalSeen), of that drill (DrillSeen), or of the
// application's requests, writes and tasks in that drill (ApplicationSeen).
#include <string>

#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// The values are ordered from best to worst. `recovered` means that the application paused and resumed by itself, and
/// `stopped` that it did not resume or that a needed service stayed without a task. `not_known` means that
/// may_only_be_slow is true, or that the test writes could not be read back. `lost_data` means that acknowledged writes
/// are gone, or that a service moved without its data in a drill that it was not predicted to survive.
enum class Survival { kept_working, recovered, not_known, stopped, lost_data };

/// Classifies the result of a drill, which must have run with the user's application.
Survival survival_of(const Drill& drill, const ApplicationSeen& seen);

/// Returns true if the application seemed to stop, but the machine was so busy that it may only have been slow.
bool may_only_be_slow(const Drill& drill, const ApplicationSeen& seen);

/// Returns true if the result differs from the prediction, or the application seemed to stop (may_only_be_slow), and
/// the load on the machine may be the only cause.
bool is_inconclusive_by_load(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen);

/// Returns why the drill is inconclusive: either is_inconclusive_by_load is true, or the test writes could not be read
/// back. Returns an empty string if the drill is conclusive.
std::string uncertainty_about(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen);

/// Returns true if uncertainty_about gives a reason for any drill.
bool has_inconclusive_drill(const RehearsalPlan& plan, const RehearsalSeen& seen);

}  // namespace planner::drills
