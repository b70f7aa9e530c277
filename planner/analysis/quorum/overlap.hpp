#pragma once
// Searches for the minimal cut sets of overlapping domains, up to a limit of steps.
#include <cstdint>
#include <optional>
#include <span>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/listing.hpp"

namespace planner::quorum {

/// One step looks at 64 managers of one domain. This limit takes about a third of a second and at most 50 MB.
constexpr std::int64_t kOverlapSteps = 8'000'000;

enum class Alike { counted_once, counted_each };  // how to count sets that fail the same managers

struct CutSearch {
  Listing listing;
  std::uint64_t count = 0;      // minimal cut sets found
  std::optional<int> smallest;  // size of the smallest set found; the smallest of all if `sizes_done` is at least this
  std::uint64_t of_smallest = 0;  // number of sets found with that size
  int sizes_done = 0;             // all cut sets of up to this size were found
  bool complete = false;          // all cut sets were found
};

/// `domains` must be sorted by id. `within` limits the size of the sets. If the steps run out before the first set, a
/// greedy search finds one that may not be the smallest.
CutSearch search_cuts(std::span<const Domain> domains, int managers, int fatal, Alike alike,
                      std::int64_t steps = kOverlapSteps, std::optional<int> within = std::nullopt);

}  // namespace planner::quorum
