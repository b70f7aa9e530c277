#pragma once
// The probability that the quorum is lost at a random moment. Ignores links: see loss_with_links.hpp.
#include <cstdint>

#include "planner/analysis/chance/loss_model.hpp"

namespace planner::chance {

/// One step is one multiplication. This limit takes about half a second.
constexpr std::int64_t kProbabilitySteps = 1'000'000'000;

/// The exact value lies between probability and probability + error_bound, except for rounding (relative error about
/// 1e-14).
struct LossProbability {
  double probability = 0;
  double error_bound = 0;  // upper bound of the omitted states
  bool complete = false;   // error_bound is at most 1e-12 of the probability
};

/// Exact for nested domains. For crossing ones see `complete`. Returns 0 below 1e-300.
LossProbability loss_probability(const LossModel& model, std::int64_t steps = kProbabilitySteps);

/// The same if managers failed independently of each other, each as often as it now does for any reason.
LossProbability loss_if_independent(const LossModel& model, std::int64_t steps = kProbabilitySteps);

}  // namespace planner::chance
