#pragma once
#include <string>

namespace cli::inline process {

/// An executable file of that name in the folders of `path`, "/usr/bin:/bin"; empty if there is none.
std::string find_program(const std::string& path, const std::string& name);

}  // namespace cli::inline process
