#pragma once
// This file prepares and checks the shell commands that the user gives to `rehearse --write` and `--read`, and
// describes their failures. The first command stores a number in the application under test, and the second prints the
// stored numbers. In all functions, `line` is the user's command line and `limit` is a timeout in seconds.
#include <string>

#include "cli/process/process.hpp"

namespace cli {
inline namespace rehearse {

/// Appends "$1", which stands for the number to store, unless the line already uses it.
std::string with_number(const std::string& line);

/// Returns the first word of the line, such as "./write.sh". Returns an empty string if that word has shell syntax, as
/// in `$CLIENT put` or `PORT=80 ./write.sh`.
std::string program_of(const std::string& line);

/// Throws Error, naming `option`, if the shell cannot parse the line or cannot start its program. Does not run the
/// line.
void check_command(const std::string& option, const std::string& line);

/// Builds a call of /bin/sh for the line, with SWARMPLAN_ENTRY set to `entry`, the address of a node. The command
/// inherits the environment, except for the proxy and Docker variables, which would direct it away from the test Swarm.
Command users_command(const std::string& line, const std::string& entry, double limit);

/// Condenses output to one line, with " / " for each line break. Keeps only the start and the end of a long text, where
/// programs put the cause.
std::string excerpt_of(const std::string& printed);

/// Describes a failed run from its exit code and output in `outcome`, for example as "exit code 1, and it printed: no
/// such table".
std::string failure_of(const Outcome& outcome, double limit);

}  // namespace rehearse
}  // namespace cli
