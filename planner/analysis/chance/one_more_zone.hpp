#pragma once
// Changes a model by adding or moving a manager to a new zone. The caller judges the result.
#include <span>

#include "planner/analysis/chance/loss_model.hpp"

namespace planner::chance {

/// Adds a manager in a new zone, with the highest number. `own` are the unavailabilities of the domains that contain
/// only this manager (its zone, and its region if new). `around` are the existing domains that contain it, too.
LossModel with_manager(LossModel model, double manager_p, std::span<const double> own,
                       std::span<const int> around = {});

/// Removes a manager. Later ones move up by one number. To move a manager to a new zone, call with_manager first, then
/// this.
LossModel without_manager(LossModel model, int manager);

}  // namespace planner::chance
