#pragma once
// Groups minimal cut sets: "any 2 of these 4, with any 1 of those 3".
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/quorum.hpp"

namespace planner::quorum {

constexpr std::size_t kPatternsAtMost = 100;

/// Returns the patterns of disjoint domains; domains with equally many managers are interchangeable. Patterns with the
/// fewest domains come first, then those with the heaviest. Empty if there are too many weights or patterns.
std::vector<CutPattern> find_patterns(std::span<const Domain> domains, int fatal);

}  // namespace planner::quorum
