#pragma once
// Reads what a script that sets up a replica set of MongoDB says about its members. Scripts are in lower case.
#include <string>
#include <string_view>

#include "planner/input/systems/known_systems.hpp"

namespace planner::systems {

/// The tags and horizons of a member have braces of their own, which would part its host from its other settings.
std::string without_tags(std::string_view script);

/// Blanks the calls around numbers, as in "priority: numberint(0)".
std::string with_plain_numbers(std::string script);

/// `member` has the settings of one member in the configuration of a replica set.
void add_member_settings(const ProgramSettings& member, MemberConfig& config);

/// What the script sets outside the list of the members. Empty if that touches no votes and no writes.
std::string_view change_not_read(std::string_view script);

}  // namespace planner::systems
