#pragma once
// Prepares the log of a failed task for a terminal.
#include <string>
#include <string_view>
#include <vector>

#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {

/// Returns the lines in the engine's answer to /tasks/ID/logs. It masks the values of the service's variables, the
/// secrets of its stack, and what else looks like a password. It cannot know the content of an external secret.
std::vector<std::string> masked_log(std::string_view answer, const RequestedStack& stack, const ServiceChange& service);

}  // namespace planner::deploy
