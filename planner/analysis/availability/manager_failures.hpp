#pragma once
// The probability that too many managers are down. It needs no search, because only their number matters.
#include <optional>

#include "planner/analysis/availability/state_search.hpp"

namespace planner::availability {

/// Returns nullopt for another part than the Swarm, if links can partition it, or if too many domains cross.
std::optional<chance::LossProbability> count_manager_failures(const application::Application& application,
                                                              const Risks& risks, const PartAtRisk& at_risk);

/// The probability that `fatal` or more of so many machines are down, each with the probability `p`.
double probability_of_at_least(int fatal, int machines, double p);

}  // namespace planner::availability
