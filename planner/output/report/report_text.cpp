// The report as text for a terminal.
#include "planner/base/text/terminal_text.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {

Terminal emit_report_text(const Report& report) { return terminal_lines(story_text(report_story(report))); }

}  // namespace planner::report
