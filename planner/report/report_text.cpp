// The report as text for a terminal.
#include "planner/report/report_formats.hpp"
#include "planner/report/story.hpp"
#include "planner/text/terminal_text.hpp"

namespace planner::report {

Terminal emit_report_text(const Report& report) { return terminal_lines(story_text(report_story(report))); }

}  // namespace planner::report
