#pragma once
// Round-trip times between zones: measured, along the links, or estimated from coordinates. They also tell which
// regions are nearest to each region.
#include <cstddef>
#include <optional>
#include <vector>

#include "planner/analysis/links/site_map.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::links {

struct RoundTrips {
  std::vector<std::vector<double>> ms;  // between parts, as numbered by SiteMap; infinity: unreachable or unknown
  bool estimated = false;               // some are estimated from coordinates
};

/// Round-trip times of the parts `from` to all parts; other rows are empty. Uses the closest measured cell; else the
/// shortest path along links and through sites that are up, with these parts down; without links, the estimate. Unknown
/// times inside a site are 0.
RoundTrips round_trips(const model::Cluster& cluster, const SiteMap& map, const std::vector<int>& from,
                       const std::vector<bool>& down_parts);

/// A link on a way.
struct Hop {
  std::size_t link = 0;  // index in Cluster::links
  bool forward = true;   // from its `from` to its `to`
};

/// By part: the links on its shortest way to the part `to`; none if there is no way. A link without a known round trip
/// is the last choice.
std::vector<std::vector<Hop>> ways_to(const model::Cluster& cluster, const SiteMap& map, int to);

/// Returns whether some link states loss, jitter or bandwidth.
bool has_link_quality(const model::Cluster& cluster);

/// Returns whether the spec has any data for round-trip times.
bool knows_round_trips(const model::Cluster& cluster);

/// By region, up to `most` other regions by round-trip time; then those of unknown distance, first of the same group,
/// each in place order. Only among regions that are `wanted` (by place) and no edges; empty for all other places.
IndexedVector<model::PlaceIndex, std::vector<model::PlaceIndex>> nearest_regions(
    const model::Cluster& cluster, const IndexedVector<model::PlaceIndex, bool>& wanted, std::size_t most);

}  // namespace planner::links
