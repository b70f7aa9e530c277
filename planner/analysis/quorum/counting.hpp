#pragma once
// Counts cut sets and losses exactly without listing them. A cut loses `fatal` or more managers at once.
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/quorum.hpp"

namespace planner::quorum {

/// One step is one word of a product of big numbers. This limit takes about half a second; beyond it the count is 0 and
/// not exact.
constexpr std::int64_t kCountingSteps = 100'000'000;

/// Counts the minimal cut sets of disjoint domains with these numbers of managers, each at least 1.
Count count_cuts(std::span<const int> weights, int fatal, std::int64_t steps = kCountingSteps);

/// Counts the minimal cut sets of nested domains. Sets that fail the same managers count once.
Count count_cuts(const std::vector<NestedDomain>& domains, int fatal, std::int64_t steps = kCountingSteps);

/// Counts the fatal losses of exactly `lost` disjoint domains. Losses of `lost` − 1 domains must never be fatal.
Count count_first_fatal(std::span<const int> weights, int lost, int fatal, std::int64_t steps = kCountingSteps);

/// Returns the binomial coefficient of n and k.
Count choose(int n, int k, std::int64_t steps = kCountingSteps);

/// True if `count` is exact and equals this number.
bool is_exactly(const Count& count, std::size_t number);

}  // namespace planner::quorum
