#pragma once
// Minimal sets of links, or of links and sites, whose loss leaves no connected side with a majority of all managers.
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/links/routing.hpp"
#include "planner/analysis/quorum/quorum.hpp"

namespace planner::links {

/// Up to this many elements, finds minimal sets of every size; beyond it, only up to `kCutSize`.
constexpr int kAllSizesElements = 24;
constexpr int kCutSize = 3;
/// About half a second. One step checks one join or site.
constexpr std::int64_t kPartitionSteps = 60'000'000;

enum class ElementKind { link, site };

/// An element that can be lost: `index` into Routing::links, or a site.
struct RoutingElement {
  ElementKind kind = ElementKind::link;
  int index = 0;

  bool operator==(const RoutingElement&) const = default;
};

/// Names for sorting the results. A link has the ids of its two ends, in the order given.
struct RoutingNames {
  std::span<const std::string> sites;                 // by site
  std::span<const std::array<std::string, 2>> links;  // by link
};

/// A lost site loses its managers and forwards no traffic. The majority remains that of all managers.
///
/// Sorted by size, then by names, also inside a set. A link {a, b} compares as the list a, b, and a site as a list with
/// its id; equal names are sorted by index. If no side has a majority before any loss, the empty set is the only
/// minimal set, and `smallest` is 0.
///
/// `smallest` and the sets are always correct. If `count` is not exact, a limit was reached: sizes up to `sizes_done`
/// are complete, the next size has only the sets found so far, and without `smallest` there is no set of up to
/// `sizes_done` elements.
struct PartitionCuts {
  std::optional<int> smallest;                    // nullopt: no set of up to `within` elements
  quorum::Count count;                            // of up to `within` elements
  std::vector<std::vector<RoutingElement>> sets;  // the first 100
  bool truncated = false;                         // there are, or may be, more than listed
  std::optional<int> within;                      // requested sizes; nullopt: all
  int sizes_done = 0;
};

struct CutLimits {
  std::optional<int> within;  // a further limit on the size
  std::int64_t steps = kPartitionSteps;
};

PartitionCuts link_cuts(const Routing& routing, const RoutingNames& names, const CutLimits& limits = {});
PartitionCuts mixed_cuts(const Routing& routing, const RoutingNames& names, const CutLimits& limits = {});

}  // namespace planner::links
