#pragma once
// Finds the usual mistakes in the commands of --write and --read, without running them.
#include <string>

namespace cli {
inline namespace rehearse {

/// Throws Error if the shell cannot read the line, or cannot start its first word. An empty line is fine.
void check_command(const std::string& option, const std::string& line);

}  // namespace rehearse
}  // namespace cli
