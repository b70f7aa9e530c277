#pragma once
// Prints reports and simulations as text, Markdown and JSON.
#include "planner/emit/languages.hpp"
#include "planner/report/report.hpp"
#include "planner/report/simulation_report.hpp"
#include "planner/report/story.hpp"

namespace planner::emit {

Terminal emit_report_text(const report::Report& report);
JsonText emit_report_json(const report::Report& report);
Markdown emit_report_markdown(const report::Report& report);

JsonText emit_simulation_json(const report::Simulated& simulated);

/// Prints a block, with a final line break.
Markdown markdown_block(const report::Block& block);

/// Prints a story as a Markdown page.
Markdown story_markdown(const report::Story& story);

}  // namespace planner::emit
