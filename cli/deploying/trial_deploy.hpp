// Sends a stack to the test Swarm of a rehearsal, with the code of `deploy`.
#pragma once

#include <string>

#include "cli/process/process.hpp"
#include "planner/operations/deploy/request.hpp"

namespace cli {
inline namespace deploying {

/// Sends what differs, and does not wait. `dial_stdio` connects to a manager. Returns the lines that say why that has
/// failed, or an empty string.
std::string send_for_trial(const Command& dial_stdio, const planner::deploy::RequestedStack& stack);

}  // namespace deploying
}  // namespace cli
