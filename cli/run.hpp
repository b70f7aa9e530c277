#pragma once
// The whole program as a function, so that tests can call it in-process.
#include <string>
#include <vector>

#include "cli/console/streams.hpp"

namespace cli {

/// Returns the number of an ExitCode.
int run(const std::vector<std::string>& arguments, Streams streams);

}  // namespace cli
