
#include "planner/emit/emitter.hpp"
#include "planner/emit/terminal_text.hpp"
#include "planner/report/story.hpp"

namespace planner::emit {

Terminal emit_report_text(const report::Report& report) {
  return terminal_lines(report::story_text(report::report_story(report)));
}

}  // namespace planner::emit
