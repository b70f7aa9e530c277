#pragma once
// The manual page, from the table of commands.
#include <string>

#include "cli/arguments/help.hpp"

namespace cli {

/// In the macros of man(7).
std::string manual_page(const ProgramDescription& program);

}  // namespace cli
