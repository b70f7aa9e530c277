#pragma once
// Escapes text for Markdown.
#include <span>
#include <string>
#include <string_view>

#include "planner/output/languages/languages.hpp"

namespace planner {
inline namespace languages {

struct MarkdownLanguage {
  /// Text on one line that renders literally: it starts no link, tag, table cell or emphasis.
  static std::string quote(std::string_view text);
  static Markdown code(std::string_view text);
  /// Lines between fences that none of them can close.
  static Markdown fenced(const Markdown& kind, std::string_view lines, int indent);
};

/// Returns text between backticks; it may contain backticks. Not for table cells, because a bar would end the cell.
inline constexpr auto markdown_code = MarkdownLanguage::code;

/// Returns a block of shell commands inside `depth` lists. Each command ends with a line break.
Markdown markdown_commands(const Shell& commands, int depth = 0);

/// Keeps the code that a sentence marks with backticks, and quotes the rest.
Markdown markdown_sentence(std::string_view text);

}  // namespace languages
}  // namespace planner
