#pragma once
// What the loss of each single domain leaves: all that a diagram marks.
#include <optional>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::quorum {

/// As count_quorum, without levels, cut sets and goals, which take most of the time. Counts managers only.
std::optional<Quorum> count_single_losses(const model::Cluster& cluster);

}  // namespace planner::quorum
