#pragma once
// Weak points of the private routing: single points of failure, and minimal sets whose loss leaves no majority.
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/links/partition_cuts.hpp"
#include "planner/analysis/links/routing.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// Links and sites whose loss alone partitions the others, whether or not the quorum survives.
struct SinglePartings {
  std::vector<int> articulation;  // sites that partition the others; sorted by id
  std::vector<int> bridges;       // links; sorted by name
  bool bridges_complete = true;   // false: a limit was reached; there may be more links with several joins
};

SinglePartings single_partings(const Routing& routing, const RoutingNames& names, std::int64_t steps = kPartitionSteps);

struct Partitions {
  SinglePartings single;
  PartitionCuts link_cuts;
  PartitionCuts mixed_cuts;
};

/// The limits apply to each of the three searches.
Partitions find_partitions(const Routing& routing, const RoutingNames& names, const CutLimits& limits = {});

struct NamedPartitions {
  std::vector<std::string> sites;                 // id of the region, by site
  std::vector<std::array<std::string, 2>> links;  // by routing link: ids of both ends, in the order of the spec
  std::vector<text::SourceRange> link_where;      // by routing link
  Partitions found;
};

/// Returns nullopt if the spec has no links, or tunnels, whose packets find no way around a lost link. `within`: the largest sets to search for.
std::optional<NamedPartitions> name_partitions(const model::Cluster& cluster, const SiteMap& map,
                                               std::optional<int> within);

}  // namespace planner::links
