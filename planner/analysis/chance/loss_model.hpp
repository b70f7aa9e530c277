#pragma once
// The input for the probability of losing the quorum, and the forms of the results.
#include <vector>

namespace planner::chance {

/// A domain that fails as a whole, independently of all others.
struct FallibleDomain {
  std::vector<int> managers;  // inside, numbered from 0 in node order; sorted; may be empty
  double p = 0;               // unavailability, 0 … 1; a domain that never fails still has an importance
  std::vector<int> parts;     // parts of links::Routing that are down with it; sorted; may be empty
};

/// Domains may nest, overlap or be equal. The quorum is lost if `fatal` managers or more are down at once.
struct LossModel {
  int fatal = 1;                        // managers − majority + 1
  std::vector<double> manager_p;        // unavailability of each manager by itself (level node)
  std::vector<FallibleDomain> domains;
};

/// The largest share of a probability that may be left out. A double has four more digits.
constexpr double kNegligibleShare = 1e-12;

/// The exact value lies between probability and probability + error_bound, except for rounding (relative error about
/// 1e-14).
struct LossProbability {
  double probability = 0;
  double error_bound = 0;  // upper bound of the omitted states
  bool complete = false;   // error_bound is at most kNegligibleShare of the probability
};

/// Has the Birnbaum importances: P(quorum lost | it is down) − P(quorum lost | it does not fail).
struct Importances {
  std::vector<double> domains;   // in the order of the model
  std::vector<double> managers;  // each manager by itself, not its domains
};

/// 1 − (1 − a)(1 − b) without cancellation.
constexpr double either_fails(double a, double b) { return a + b * (1 - a); }

}  // namespace planner::chance
