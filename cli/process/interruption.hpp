// Says how to go on when the user interrupts a command that changes a Swarm.
#pragma once

#include <string_view>

namespace cli {
inline namespace process {

/// From now on, SIGINT and SIGTERM print these words on standard error, and end the process with exit code 1. The words
/// must be a literal.
void exit_when_interrupted(std::string_view words);

}  // namespace process
}  // namespace cli
