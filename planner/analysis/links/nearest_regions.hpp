#pragma once
// Which regions are nearest to each region.
#include <cstddef>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// By region, up to `most` other regions by round-trip time; then those of unknown distance, first of the same group,
/// each in place order. Only among regions that are `wanted` (by place) and no edges; empty for all other places.
IndexedVector<model::PlaceIndex, std::vector<model::PlaceIndex>> nearest_regions(
    const model::Cluster& cluster, const IndexedVector<model::PlaceIndex, bool>& wanted, std::size_t most);

}  // namespace planner::links
