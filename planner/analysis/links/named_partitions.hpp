#pragma once
// Partitions of the private routing, with the ids of sites and links from the spec.
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/links/partitions.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::links {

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
