#pragma once
// The input for the probability of losing the quorum: what can fail, and how often.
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

}  // namespace planner::chance
