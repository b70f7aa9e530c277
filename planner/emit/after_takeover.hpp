#pragma once
// The part of the runbook that follows when one manager leads again: more managers, the services, and new hosts.
#include <string>

#include "planner/emit/markdown_text.hpp"
#include "planner/report/outlook.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// Sections 4 to 6 of the runbook.
Markdown after_takeover(const rules::Facts& facts, const report::Outlook& outlook);

}  // namespace planner::emit
