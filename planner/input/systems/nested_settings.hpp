#pragma once
// Extracts keys and values from a configuration that is embedded in an environment variable or in the command of a
// service. The text may be YAML, JSON, HCL, a list such as "pc.weight=2;gmcast.segment=1", or a line such as
// "replica-priority 0". The result is flat, so it does not show which section a key is in. A Setting is one key with
// its value, and ProgramSettings holds all settings and the command of one service.
#include <string_view>
#include <vector>

#include "planner/input/systems/program_settings.hpp"

namespace planner::systems {

/// Returns the keys and values in `text`, which must be in lower case. A key that opens a section or a list gets an
/// empty value.
std::vector<Setting> settings_within(std::string_view text);

/// Takes the flags and variables of a service, and appends the settings that are embedded in its command and in the
/// values of its variables.
ProgramSettings with_nested_settings(ProgramSettings settings);

}  // namespace planner::systems
