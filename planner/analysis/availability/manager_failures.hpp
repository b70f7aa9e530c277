#pragma once
// Computes the probability that the managers lose their quorum, for the estimate of yearly downtime. Only the number of
// failed managers matters, so this is faster than the general search over combinations of failures. `application` lists
// the parts of the application (services, managers and so on) and the hosts on which they may run.
#include <optional>

#include "planner/analysis/availability/state_search.hpp"

namespace planner::availability {

/// Returns the probability that too many managers are down at once, with an error bound. A risk is a machine or failure
/// domain that can fail, and `risks` has all of them with their failure rates. Only the subset `at_risk.risks` may fail
/// here, and the others count as up. Returns nullopt if `at_risk.part` is not the managers, if network links can
/// partition them, or if too many domains overlap for a precise result.
std::optional<chance::LossProbability> count_manager_failures(const application::Application& application,
                                                              const Risks& risks, const PartAtRisk& at_risk);

/// Returns the probability that at least `fatal` of `machines` machines are down, each independently with the
/// probability `p`.
double probability_of_at_least(int fatal, int machines, double p);

}  // namespace planner::availability
