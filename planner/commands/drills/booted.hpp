#pragma once
// Converts a layout to the engines that a rehearsal boots, with names and addresses, and makes it smaller by limiting
// the nodes per zone and role.
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// The layout with these nodes alone, and no pool that scales.
model::Cluster keep_nodes(const model::Cluster& cluster, const IndexedVector<model::NodeIndex, bool>& kept);

/// An address from 198.18.0.0/15, the range for network tests (RFC 2544), which no machine should have. `number`: from
/// 0.
std::string made_up_address(int number);

/// Returns the layout with at most the given number of nodes per zone and role. Removes the nodes of autoscaling pools,
/// because they have no names.
model::Cluster shrink(const model::Cluster& cluster, const std::map<model::Role, int>& at_most);

/// As `shrink`, for a layout whose services are known: it keeps its data quorums, and no node is down. Nullopt if a
/// node that a quorum names is left out.
std::optional<model::Cluster> shrink_with_quorums(const model::Cluster& cluster,
                                                  const std::map<model::Role, int>& at_most);

/// Returns one engine per Swarm node, in node order.
RehearsedEngines engines_of(const model::Cluster& cluster);

/// Returns the zones with an engine, in place order.
std::vector<std::string> zones_of(const RehearsedEngines& engines);

/// Reads "worker=1". Returns nullopt if it is malformed or names managers, which are always all booted.
std::optional<std::pair<model::Role, int>> read_scale(std::string_view text);

/// Returns the possible reductions, the smallest first.
std::vector<SmallerLayout> smaller_layouts(const model::Cluster& cluster);

}  // namespace planner::drills
