// Removes the byte order mark and colours, and then skips the text around the content, depending on the kind of
// content.
#include "planner/input/intake/take_in.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/intake/line_kinds.hpp"
#include "planner/input/intake/other_kinds.hpp"
#include "planner/input/live/docker_output.hpp"

namespace planner::intake {
namespace {

/// Formats the line numbers: "line 1", "lines 1 to 3 and 9".
std::string skipped_line_numbers(const std::vector<SkippedLine>& skipped) {
  std::vector<std::string> runs;
  for (std::size_t first = 0, last = 0; first < skipped.size(); first = ++last) {
    while (last + 1 < skipped.size() && skipped[last + 1].line == skipped[last].line + 1) ++last;
    runs.push_back(first == last ? std::to_string(skipped[first].line)
                                 : fmt::format("{} to {}", skipped[first].line, skipped[last].line));
  }
  return fmt::format("{} {}", skipped.size() == 1 ? "line" : "lines", text::enumerate(runs));
}

/// The value of a variable may hold escape sequences on purpose.
bool begins_with_variable(std::string_view text) {
  const std::string_view first = first_statement(text);
  return is_assignment(first) && first.find(" =") == std::string_view::npos;
}

}  // namespace

Input take_in(std::string bytes) {
  Input input{std::move(bytes)};
  std::string& content = input.text;
  Form& form = input.form;
  form.mark = content.starts_with(text::kByteOrderMark);
  if (form.mark) content.erase(0, text::kByteOrderMark.size());
  const bool has_zero = std::string_view(content).substr(0, 4096).find('\0') != std::string_view::npos;
  if (has_zero && !is_docker_text(content)) return input;  // The file is binary.
  const std::size_t line_end = content.find('\n');
  form.crlf = line_end != std::string::npos && line_end > 0 && content[line_end - 1] == '\r';
  if (!begins_with_variable(content)) form.coloured_line = remove_colours(content);
  if (const std::optional<Content> other = other_content(content); other && other->line > 0) return input;
  if (!is_docker_text(content)) {
    form.skipped = holds_json(content) ? clear_around_json(content) : clear_around_statements(content);
    return input;
  }
  live::SkippedText skipped = live::skipped_text_in(content);
  for (auto& [line, start] : skipped.lines) form.skipped.push_back({line, std::move(start)});
  form.notes = std::move(skipped.notes);
  return input;
}

std::vector<std::string> notes_on(const Form& form) {
  std::vector<std::string> notes = form.notes;
  if (!form.skipped.empty()) {
    const auto error = std::ranges::find_if(form.skipped, [](const SkippedLine& line) {
      return line.text.starts_with("Error") || line.text.starts_with("Status: ");
    });
    notes.push_back(fmt::format("skipped {} as unrelated text: {}{}", skipped_line_numbers(form.skipped),
                                form.skipped.front().text, form.skipped.size() > 1 ? " …" : ""));
    if (error != form.skipped.end())
      notes.push_back(
          fmt::format("line {} reports an error, so something may be missing: {}", error->line, error->text));
  }
  return notes;
}

std::optional<text::Finding> refused_as_saved(const Form& form, std::string_view file) {
  const auto refusal = [&](int line, std::string cause, std::string help) {
    return text::Finding{.rule = "stack-refused",
                         .message = std::move(cause) + ": docker stack deploy refuses the file",
                         .file = std::string(file),
                         .where = {.line = line},
                         .help = std::move(help)};
  };
  if (!form.skipped.empty())
    return refusal(form.skipped.front().line,
                   fmt::format("this line is not part of the stack file ({})", form.skipped.front().text),
                   "remove " + skipped_line_numbers(form.skipped));
  if (form.coloured_line > 0)
    return refusal(form.coloured_line, "this line has the colour codes of a terminal", "save the file without colours");
  return std::nullopt;
}

std::string why_not_rewritable(const Form& form) {
  if (!form.skipped.empty())
    return fmt::format("the text around its content would be lost; remove {} first",
                       skipped_line_numbers(form.skipped));
  if (form.coloured_line > 0)
    return fmt::format("line {} has the colour codes of a terminal; save it without colours first", form.coloured_line);
  return {};
}

std::string with_line_ends(std::string_view text, const Form& form) {
  std::string result;
  for (const char c : text) {
    if (form.crlf && c == '\n' && !result.ends_with('\r')) result += '\r';
    result += c;
  }
  return result;
}

std::string with_mark(std::string_view text, const Form& form) {
  return std::string(form.mark ? text::kByteOrderMark : "").append(text);
}

}  // namespace planner::intake
