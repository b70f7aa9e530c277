#pragma once
// Computes the probability that at least one of the given parts of the application (services, the managers and so on)
// is down, for the estimate of yearly downtime. A risk is a machine or a failure domain with a failure rate, and a
// state is a set of risks that have failed at once. The search evaluates all states that are not too unlikely.
// `application` lists all parts and the hosts on which they may run. `risks` lists all risks with their rates.
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/availability/risks.hpp"
#include "planner/analysis/chance/loss_probability.hpp"

namespace planner::availability {

/// Pairs a part with the risks that can affect it, as indices into the list of all risks (Risks).
struct PartAtRisk {
  const application::Part* part = nullptr;
  /// The search lets these risks fail, and assumes that all others are up. The list is sorted.
  std::vector<RiskIndex> risks;
};

/// search_states puts parts that share machines into one search only if they have at most this many machines in all.
/// For a single part with more machines, callers should use bound_several_failures instead.
inline constexpr std::size_t kMostSearchedMachines = 24;

/// The search may stop once the probability of the skipped states is a thousandth of the result, or one second a year.
/// With at most this many risks there are few states, so it aims at a millionth of the result.
inline constexpr std::size_t kFewRisks = 14;

/// Returns the `probability` that at least one of `parts` is down, and an `error_bound` that covers the skipped states.
/// The search ends after about `evaluations` evaluations of a part. Each state counts with the placement of tasks that
/// is worst for it.
chance::LossProbability search_states(const application::Application& application, const Risks& risks,
                                      std::span<const PartAtRisk> parts, std::int64_t evaluations);

}  // namespace planner::availability
