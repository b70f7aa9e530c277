#include "planner/operations/apply/forced_updates.hpp"

namespace planner::apply {

/// A forced update would continue an update that has failed.
bool UpdateRules::can_move_all() const {
  return moves_.updatable && !service_.is_paused() && !service_.is_rolling() && count_.up == count_.wanted;
}

bool UpdateRules::could_move_last_replicas() const { return can_move_all() && moves_.can_move_without_gap(); }

bool UpdateRules::may_force() const { return moves_.waits_for_tasks() || terms_.allows("update:" + moves_.name); }

bool UpdateRules::may_force_for_restarts() const { return may_force() || terms_.allows(moves_.name); }

bool UpdateRules::moves_to_spare_restarts() const {
  return moves_.few_restarts && can_move_all() && (moves_.replicas == 1 || may_force_for_restarts());
}

bool UpdateRules::must_restart() const {
  if (!moves_.few_restarts || count_.lost == 0 || !moves_.can_restart() || service_.is_paused() ||
      service_.is_rolling())
    return false;
  if (moves_.replicas > 1) return count_.up > 1 && may_force_for_restarts();
  return !moves_.may_be_misplaced() || terms_.allows("data:" + moves_.name);
}

bool UpdateRules::may_spread() const { return moves_.replicas > 1 && can_move_all() && may_force(); }

}  // namespace planner::apply
