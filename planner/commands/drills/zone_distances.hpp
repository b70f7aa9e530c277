#pragma once
// How far the zones of a rehearsal are from each other, and how quickly changes can be committed over that distance.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// Round trips between these zones as the spec gives them: measured, along links, or estimated from coordinates.
/// nullopt: the spec has none of these.
std::optional<ZoneDistances> distances_between(const model::Cluster& cluster, const std::vector<std::string>& zones);

/// False if the switch was late or lost frames: then measured times prove nothing.
bool kept_up(const SwitchSeen& seen);

/// The shortest time of a change in milliseconds, by round trips alone: from the leader to a majority of the managers,
/// and from another manager, which passes the change on, to the leader. nullopt: no way.
std::optional<double> quickest_change_ms(const RehearsalPlan& plan, EngineIndex leader, EngineIndex asked);

}  // namespace planner::drills
