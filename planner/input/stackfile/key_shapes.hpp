#pragma once
// Checks every key and value of a stack file: what `docker stack deploy` refuses, what nodes reject, and which dollar
// signs get lost.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// Returns every key and value that deploy refuses, does not know or ignores, without duplicates, by position. Stops
/// soon after `kMostTroubles`. `version`: of the format, 3.N.
std::vector<StackTrouble> find_key_troubles(const yaml::YamlValue& root, int version);

/// "3.8" → 8; missing, "" and "3" → the newest. Returns nullopt if deploy does not support the version.
std::optional<int> format_version(const yaml::YamlValue& root);

/// Values that Swarm accepts and for which every node then rejects every task.
/// One trouble of the kind `rejected` for each.
std::vector<StackTrouble> find_rejected_values(const yaml::YamlValue& root);

/// Finds dollar signs that `docker stack deploy` expands although they were meant for the container, and those that
/// reach a program although they were meant for a shell.
std::vector<StackTrouble> find_lost_dollars(const yaml::YamlValue& root);

}  // namespace planner::stackfile
