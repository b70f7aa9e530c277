#pragma once
// Writes the section of RUNBOOK.md for the losses that stop the application while the managers keep their quorum.
#include "planner/output/languages/languages.hpp"
#include "planner/rules/facts.hpp"

namespace planner::runbook {

/// Returns an empty text if no single loss stops a part other than the managers.
Markdown application_stops(const rules::Facts& facts);

}  // namespace planner::runbook
