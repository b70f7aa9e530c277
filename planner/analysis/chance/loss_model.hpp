#pragma once
// The input for the probability of losing the quorum: what can fail, and how often. Managers can be added and removed,
// to see what one more zone would change.
#include <span>
#include <vector>

namespace planner::chance {

/// A domain that fails as a whole, independently of all others.
struct FallibleDomain {
  std::vector<int> managers;  // inside, numbered from 0 in node order; sorted; may be empty
  double p = 0;               // unavailability, 0 … 1
  std::vector<int> parts;     // parts of links::Routing that are down with it; sorted; may be empty
};

/// Domains may nest, overlap or be equal. The quorum is lost if `fatal` managers or more are down at once.
struct LossModel {
  int fatal = 1;                        // managers − majority + 1
  std::vector<double> manager_p;        // unavailability of each manager by itself (level node)
  std::vector<FallibleDomain> domains;  // those with p > 0
};

/// Adds a manager in a new zone, with the highest number. `own` are the unavailabilities of the domains that contain
/// only this manager (its zone, and its region if new). `around` are the existing domains that contain it, too.
LossModel with_manager(LossModel model, double manager_p, std::span<const double> own,
                       std::span<const int> around = {});

/// Removes a manager. Later ones move up by one number. To move a manager to a new zone, call with_manager first, then
/// this.
LossModel without_manager(LossModel model, int manager);

}  // namespace planner::chance
