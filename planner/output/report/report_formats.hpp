#pragma once
// Renders the results of `swarmplan report` (which failures a Swarm survives) and `swarmplan simulate` (what one given
// failure does). The functions return the output and print nothing. Terminal, Markdown and JsonText are string types
// whose content is escaped for that format. A Report holds the user's nodes and services, the analysis of which
// failures they survive, and the lint findings. Simulated holds the cluster and the effects of the given failure on it.
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/report.hpp"
#include "planner/output/report/simulation_report.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {

/// These three functions render the report as it is without --details.
Terminal emit_report_text(const Report& report);
JsonText emit_report_json(const Report& report);
Markdown emit_report_markdown(const Report& report);

/// These two functions render the full report, as --details asks for.
Terminal emit_details_text(const Report& report);
Markdown emit_details_markdown(const Report& report);

/// Renders the result of `simulate` as JSON.
JsonText emit_simulation_json(const Simulated& simulated);

/// Renders one block of a document, such as a paragraph or a table, with a final line break.
Markdown markdown_block(const Block& block);

/// Renders a Story, which is a format-independent document of sections and blocks, as a Markdown page.
Markdown story_markdown(const Story& story);

}  // namespace planner::report
