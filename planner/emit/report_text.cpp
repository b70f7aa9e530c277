// The report as text for a terminal.
#include "planner/emit/report_formats.hpp"
#include "planner/report/story.hpp"
#include "planner/text/terminal_text.hpp"

namespace planner::emit {

Terminal emit_report_text(const report::Report& report) {
  return terminal_lines(report::story_text(report::report_story(report)));
}

}  // namespace planner::emit
