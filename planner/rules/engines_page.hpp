#pragma once
// Prints what depends on the release of Docker Engine: `swarmplan explain engines` and docs/engines.md.
#include <string>

#include "planner/base/text/text_layout.hpp"

namespace planner::rules {

/// For a terminal.
std::string list_engine_facts(int columns = text::kPageWidth);

/// docs/engines.md.
std::string engines_page();

}  // namespace planner::rules
