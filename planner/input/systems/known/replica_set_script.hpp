#pragma once
// Reads the votes and roles of the members from a script that sets up a MongoDB replica set, such as a call of
// rs.initiate() in the command of a service. All functions expect the script in lower case.
#include <string>
#include <string_view>

#include "planner/input/systems/known_systems.hpp"

namespace planner::systems {

/// Returns the script without the objects `tags` and `horizons`. The caller splits the script into members at braces,
/// and these nested objects would separate a member's host from its other settings.
std::string without_tags(std::string_view script);

/// Returns the script with "numberint(" and "numberlong(" replaced by spaces, so that "priority: numberint(0)" reads as
/// a plain number.
std::string with_plain_numbers(std::string script);

/// Records in `config`, swarmplan's description of one server, whether that member votes, holds data and may become the
/// primary. `member` has the keys and values of one entry of `members` in the configuration of the replica set.
void add_member_settings(const ProgramSettings& member, MemberConfig& config);

/// Returns the name of a setting that affects votes or writes and that the script changes outside the list of members,
/// such as "defaultWriteConcern". swarmplan does not interpret such changes. The result is empty if there is none.
std::string_view change_not_read(std::string_view script);

}  // namespace planner::systems
