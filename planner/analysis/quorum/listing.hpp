#pragma once
// Lists the first minimal cut sets by size and name without generating the others.
#include <cstdint>
#include <string>
#include <vector>

#include "planner/analysis/quorum/domains.hpp"

namespace planner::quorum {

constexpr std::size_t kListedSets = 100;
/// The list ends when its sets contain this many ids together (cuts of hundreds of nodes). The first set is always
/// listed.
constexpr std::size_t kListedIds = 10'000;
/// One step looks at one domain.
constexpr std::int64_t kListingSteps = 8'000'000;

/// The beginning of the full list, sorted by size and then by ids.
struct Listing {
  std::vector<std::vector<std::string>> sets;
  bool complete = false;  // the list contains all sets
};

bool is_full(const Listing& listing);

/// `domains` must be sorted by id, as returned by nest and side_by_side. `within` limits the size of the sets.
Listing list_cuts(const std::vector<NestedDomain>& domains, int fatal, std::int64_t steps = kListingSteps,
                  std::optional<int> within = std::nullopt);

}  // namespace planner::quorum
