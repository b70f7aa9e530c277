#pragma once
// Host names of unnamed nodes, from a pattern such as {zone}-{role}-{index}.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/topology.hpp"

namespace planner::layout {

/// The pattern with all variables replaced except {index}, which goes between the pieces.
struct HostPattern {
  std::vector<std::string> pieces;  // one piece: the pattern has no {index}
};

/// Places are full ids with '-' for '.'. A missing level takes the value of the next one (no group: the region; no
/// rack: the zone).
HostPattern expand_pattern(const model::Topology& topology, const std::string& cluster, std::string_view pattern,
                           model::PlaceIndex place, model::Role role);

std::string host_name(const HostPattern& pattern, int index);

}  // namespace planner::layout
