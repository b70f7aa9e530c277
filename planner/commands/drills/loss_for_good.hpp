#pragma once
// Adds the drills whose failed engines never return.
#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// Repeats the first drill that leaves no manager to spare, whose dead managers are replaced, and the first that loses
/// the quorum, after which one survivor forces a new cluster. `plan` must already have its engines and drills.
void add_losses_for_good(RehearsalPlan& plan);

}  // namespace planner::drills
