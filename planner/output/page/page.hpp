#pragma once
// Renders the report on which failures a Swarm survives as one self-contained HTML file, which makes no network
// request. The reader can click on a node, zone or region to simulate its failure.
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story.hpp"

namespace planner::page {

/// Returns the complete interactive page.
Xml emit_report_html(const report::Report& report);

/// Returns a static page with only the text and tables of `story`, for an input that does not describe any nodes.
Xml story_page(const report::Story& story);

}  // namespace planner::page
