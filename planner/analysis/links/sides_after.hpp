#pragma once
// Managers on the largest side after each single loss.
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/links/site_map.hpp"
#include "planner/analysis/quorum/domains.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// About a third of a second. One step checks one link, site or manager.
constexpr std::int64_t kSidesAfterSteps = 200'000'000;

struct SidesAfter {
  std::vector<int> largest;  // by domain: managers on the largest side after its loss
  bool complete = true;      // false: a limit was reached; unchecked domains count as not partitioned
};

/// `domains`: from quorum::domains_of. Requires that all regions reach each other while everything is up, which layout
/// checks.
SidesAfter largest_sides(const model::Cluster& cluster, const SiteMap& map, std::span<const quorum::Domain> domains,
                         std::int64_t steps = kSidesAfterSteps);

}  // namespace planner::links
