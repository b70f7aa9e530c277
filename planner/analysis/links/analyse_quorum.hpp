#pragma once
// What the managers survive, including link failures.
#include <optional>

#include "planner/analysis/quorum/quorum.hpp"

namespace planner::links {

/// Like quorum::count_quorum, minus the losses that partition the managers if the spec has links.
std::optional<quorum::Quorum> analyse_quorum(const model::Cluster& cluster, std::optional<int> within = std::nullopt);

}  // namespace planner::links
