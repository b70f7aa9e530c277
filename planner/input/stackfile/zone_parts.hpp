#pragma once
// Splits per-zone services into one service for each zone, since Swarm has no "N replicas in each zone".
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::stackfile {

/// Returns whether its scale is per_zone or strict_zone.
bool is_split(const model::Service& service);

/// Zones with an eligible node, in the order of the spec.
std::vector<model::PlaceIndex> zones_of(const model::Topology& topology, const model::Service& service,
                                        const SwarmNodes& nodes);

/// Replicas of each of `zones` parts. strict_zone: as even as possible, with the remainder on the first parts.
std::vector<int> shares_of(const model::Service& service, std::size_t zones);

struct ZonePart {
  std::size_t service = 0;  // of cluster.services
  model::PlaceIndex zone{};
};

/// Names of all parts: NAME-ZONE, with '-' for dots. A name that exceeds Swarm's 63 characters together with the
/// stack's name, or that another service or part has too (Swarm ignores case), is truncated and ends in a hash of
/// service and zone. So a part's name depends on that part alone, not on the order.
std::vector<std::string> part_names(const model::Cluster& cluster, const std::vector<ZonePart>& parts);

}  // namespace planner::stackfile
