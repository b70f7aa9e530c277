#pragma once
// The runbook for a lost quorum, as Markdown, with the host names and addresses of one layout.
#include <string>

#include "planner/emit/markdown_text.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// `facts` must have a quorum.
Markdown quorum_lost_runbook(const rules::Facts& facts);

}  // namespace planner::emit
