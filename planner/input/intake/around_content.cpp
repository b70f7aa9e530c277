// A banner can say anything, so unknown lines are removed only where they are clearly outside the content: before the
// prompt or fence that precedes the first statement, or outside all JSON brackets. A line that may be content stays,
// because a syntax error is better than a silent loss.
#include "planner/input/intake/around_content.hpp"

#include <algorithm>
#include <string_view>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/intake/line_kinds.hpp"

namespace planner::intake {
namespace {

/// Collects parts of a text, in their order, and then takes them out in one pass.
class Eraser {
 public:
  explicit Eraser(std::string& text) : text_(text) {}

  void add(std::string_view part) { parts_.push_back(part); }

  /// Adds every line but empty ones and comments.
  void add_lines(std::string_view lines) {
    while (!lines.empty())
      if (const std::string_view line = take_line(lines); !trimmed(line).empty() && !line.starts_with('#')) add(line);
  }

  std::vector<SkippedLine> erase() {
    std::vector<SkippedLine> skipped;
    std::size_t read = 0, written = 0;
    int line = 1;
    for (const std::string_view part : parts_) {
      const std::string_view kept(text_.data() + read, part.data());
      line += static_cast<int>(std::ranges::count(kept, '\n'));
      if (part != text::kByteOrderMark) skipped.push_back({line, text::shortened(trimmed(part))});
      std::char_traits<char>::move(text_.data() + written, kept.data(), kept.size());
      written += kept.size();
      read += kept.size() + part.size();
    }
    text_.erase(written, read - written);
    return skipped;
  }

 private:
  std::string& text_;
  std::vector<std::string_view> parts_;
};

/// Returns the length of the escape sequence (ECMA-48) that the text begins with, or 0 if it is not a known one.
std::size_t escape_bytes(std::string_view text) {
  if (text.starts_with("\x1b(B")) return 3;
  const std::string_view start = text.substr(0, 256);
  const bool title = text.starts_with("\x1b]");
  if (!title && !text.starts_with("\x1b[")) return 0;
  const std::size_t end = title ? start.find_first_of("\a\n") : start.find_first_not_of("0123456789;:?", 2);
  return end == std::string_view::npos || start[end] == '\n' ? 0 : end + 1;
}

/// Follows the brackets of one line. Returns where the outermost one closes, or else the end of the line.
std::size_t follow_brackets(std::string_view line, std::size_t& depth) {
  bool quoted = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    if (c == '"') quoted = !quoted;
    if (quoted && c == '\\') ++at;
    if (quoted) continue;
    if (c == '[' || c == '{') ++depth;
    if ((c == ']' || c == '}') && --depth == 0) return at + 1;
  }
  return line.size();
}

/// Returns whether the line may belong to a JSON value whose beginning is missing or damaged.
bool may_be_json(std::string_view words) {
  if (words.starts_with('[')) return words.size() == 1 || words.find_first_of("\"{") != std::string_view::npos;
  return words.find_first_of("\"{}],") == 0 || words.find("\": ") != std::string_view::npos ||
         words.find("\":\"") != std::string_view::npos;
}

bool may_be_statement(std::string_view line) {
  if (!noise_in(line).empty()) return false;
  const std::string_view words = trimmed(line);
  return opens_section(line) || line.find_first_of("=\t") != std::string_view::npos || words.starts_with("- ") ||
         (line.starts_with(' ') && line.find(':') != std::string_view::npos) || words.ends_with('"') ||
         words.ends_with('\'') || words.starts_with("\"\"\"") || words.starts_with("'''");
}

void add_before(std::string_view before, Eraser& eraser) {
  std::string_view after_prompt = before;
  for (std::string_view rest = before; !rest.empty();)
    if (const std::string_view line = take_line(rest); is_fence(line) || is_prompt(line)) after_prompt = rest;
  eraser.add_lines(before.substr(0, before.size() - after_prompt.size()));
  while (!after_prompt.empty()) {
    const std::string_view line = take_line(after_prompt), words = trimmed(line);
    if (!noise_in(line).empty() || is_heading(line))
      eraser.add(line);
    else if (!words.empty() && !words.starts_with('#'))
      return;
  }
}

/// Erases the text after the last line that may be a statement, from the first prompt, fence or message on.
void add_after(std::string_view statements, Eraser& eraser) {
  // A fence that is indented further is inside a YAML string.
  const std::size_t indent = statements.find_first_not_of(' ');
  std::string_view after;
  for (std::string_view rest = statements; !rest.empty();) {
    const std::string_view from_here = rest, line = take_line(rest);
    if (!after.empty() && may_be_statement(line)) after = {};
    if (after.empty() && line.find_first_not_of(' ') <= indent && !noise_in(line).empty() && !line.ends_with("\"\"\""))
      after = from_here;
  }
  eraser.add_lines(after);
}

}  // namespace

int remove_colours(std::string& text) {
  const std::size_t first = text.find('\x1b');
  if (first == std::string::npos) return 0;
  std::size_t written = first;
  for (std::size_t at = first; at < text.size();) {
    const std::size_t bytes = text[at] == '\x1b' ? escape_bytes(std::string_view(text).substr(at)) : 0;
    at += bytes;
    if (bytes == 0) text[written++] = text[at++];
  }
  if (written == text.size()) return 0;
  text.resize(written);
  return text::line_of(text, first);
}

std::vector<SkippedLine> clear_around_json(std::string& text) {
  Eraser eraser(text);
  std::size_t depth = 0;
  const char* const end = text.data() + text.size();
  for (std::string_view rest = text; !rest.empty();) {
    std::string_view line = take_line(rest);
    for (bool whole_line = true; !(line = trimmed(line)).empty(); whole_line = false) {
      // Concatenated files may each have a byte order mark.
      if (depth == 0 && line.starts_with(text::kByteOrderMark)) {
        eraser.add(line.substr(0, text::kByteOrderMark.size()));
        line.remove_prefix(text::kByteOrderMark.size());
      } else if (depth > 0 ? line[0] == '"' || noise_in(line).empty() : opens_json({line.data(), end})) {
        line.remove_prefix(follow_brackets(line, depth));
      } else if (!noise_in(line).empty() || (whole_line && !may_be_json(line) && !opens_section(line))) {
        eraser.add(line);
        break;
      } else {
        return eraser.erase();  // The JSON reader stops here too.
      }
    }
  }
  return eraser.erase();
}

std::vector<SkippedLine> clear_around_statements(std::string& text) {
  Eraser eraser(text);
  const std::string_view whole = text;
  for (std::string_view rest = whole; !rest.empty();) {
    const std::string_view from_here = rest, line = take_line(rest);
    if (!opens_section(line) && !is_assignment(line) && !opens_baseline(line)) continue;
    add_before(whole.substr(0, whole.size() - from_here.size()), eraser);
    add_after(from_here, eraser);
    return eraser.erase();
  }
  for (std::string_view rest = whole; !rest.empty();)
    if (const std::string_view line = take_line(rest); !line.starts_with(' ') && !noise_in(line).empty())
      eraser.add(line);
  return eraser.erase();
}

}  // namespace planner::intake
