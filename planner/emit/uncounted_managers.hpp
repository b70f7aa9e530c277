#pragma once
// The part of the runbook for managers that run and still do not count: the Swarm is autolocked, or their certificates
// have expired.
#include <string>

#include "planner/emit/markdown_text.hpp"

namespace planner::emit {

/// `step`: its number in the runbook.
Markdown uncounted_managers(int step);

}  // namespace planner::emit
