#pragma once
// The commands of --write and --read as the shell gets them, and the usual mistakes in them.
#include <string>

namespace cli {
inline namespace rehearse {

/// Appends "$1", unless the line names it.
std::string with_number(const std::string& line);

/// The first word; empty if only the shell can tell what it means.
std::string program_of(const std::string& line);

/// Runs nothing. Throws Error if the shell cannot read the line, or cannot start its first word.
void check_command(const std::string& option, const std::string& line);

}  // namespace rehearse
}  // namespace cli
