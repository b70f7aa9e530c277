#pragma once
// Makes a rehearsal smaller by limiting the nodes per zone and role.
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// Reads "worker=1". Returns nullopt if it is malformed or names managers, which are always all booted.
std::optional<std::pair<model::Role, int>> read_scale(std::string_view text);

/// Returns the possible reductions, the smallest first.
std::vector<SmallerLayout> smaller_layouts(const model::Cluster& cluster);

}  // namespace planner::drills
