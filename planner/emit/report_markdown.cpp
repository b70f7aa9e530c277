// The report as Markdown, for pull requests and wikis. It has the same story as the text report.
#include "planner/emit/emitter.hpp"
#include "planner/emit/markdown_text.hpp"
#include "planner/report/story.hpp"

namespace planner::emit {

Markdown emit_report_markdown(const report::Report& report) { return story_markdown(report::report_story(report)); }

Markdown story_markdown(const report::Story& story) {
  Markdown text = "# " + Markdown::of(story.name) + "\n\n";
  text += Markdown::of(story.findings) + " in " + markdown_code(story.file) + "\n";
  for (const report::Section& section : story.sections) {
    if (!section.title.empty()) text += Markdown("\n## {}\n", section.title);
    for (const report::Block& block : section.blocks) text += "\n" + markdown_block(block);
  }
  return text;
}

}  // namespace planner::emit
