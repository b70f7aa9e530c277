#pragma once
// Reads the settings of a configuration that is written into a variable or a command: YAML, JSON, HCL, a list such as
// "pc.weight=2;gmcast.segment=1", or a line such as "replica-priority 0". Sections are not told apart.
#include <string_view>
#include <vector>

#include "planner/input/systems/program_settings.hpp"

namespace planner::systems {

/// The value of a section or a list is empty.
std::vector<Setting> settings_within(std::string_view text);

/// `settings`, followed by those within its command and its variables.
ProgramSettings with_nested_settings(ProgramSettings settings);

}  // namespace planner::systems
