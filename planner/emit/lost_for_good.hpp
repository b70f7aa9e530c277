#pragma once
// The part of the runbook for managers that never return: one survivor forces a new cluster. One section for each loss.
#include <string>

#include "planner/emit/markdown_text.hpp"
#include "planner/report/outlook.hpp"

namespace planner::emit {

/// Whether a survivor can force a new cluster after at least one loss. On an autolocked Swarm none can.
bool can_take_over(const report::Outlook& outlook);

Markdown lost_for_good(const report::Outlook& outlook);

}  // namespace planner::emit
