// Decodes the input, removes colours, and then skips the text around the content, depending on the kind of content.
#include "planner/input/intake/take_in.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/text_position.hpp"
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

Input take_in(std::string bytes, std::string_view file, Latin1 latin1) {
  Input input;
  input.text = decode(std::move(bytes), input.form.saved);
  return take_in_text(std::move(input), file, latin1);
}

Input take_in_text(Input decoded, std::string_view file, Latin1 latin1) {
  std::string& content = decoded.text;
  Form& form = decoded.form;
  const bool has_zero = std::string_view(content).substr(0, 4096).find('\0') != std::string_view::npos;
  if (has_zero && !is_docker_text(content)) return decoded;  // The file is binary.
  const std::size_t line_end = content.find('\n');
  form.crlf = line_end != std::string::npos && line_end > 0 && content[line_end - 1] == '\r';
  if (!begins_with_variable(content)) form.coloured_line = remove_colours(content);
  if (const std::optional<Content> other = other_content(file, content); other && other->line > 0) return decoded;
  const bool tables = is_docker_text(content), json = !tables && holds_json(content);
  if (!tables) form.skipped = json ? clear_around_json(content) : clear_around_statements(content);
  if (!tables && !json && latin1 == Latin1::keep) return decoded;
  if (const std::optional<std::size_t> at = text::first_byte_not_utf8(content)) {
    form.guessed_line = text::line_of(content, *at);
    content = from_windows_1252(content);
  }
  if (!tables) return decoded;
  live::SkippedText skipped = live::skipped_text_in(content);
  for (auto& [line, start] : skipped.lines) form.skipped.push_back({line, std::move(start)});
  form.notes = std::move(skipped.notes);
  return decoded;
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
  if (form.guessed_line > 0)
    notes.push_back(
        fmt::format("line {} is not UTF-8 and was read as Windows-1252 (Latin-1); if names look wrong, "
                    "save the file as UTF-8",
                    form.guessed_line));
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
  if (form.saved.encoding != Encoding::utf8 && !form.saved.mark)
    return refusal(1, "this file is UTF-16 without a byte order mark", "save it as UTF-8");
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
  if (form.guessed_line > 0) return fmt::format("line {} is not UTF-8; save it as UTF-8 first", form.guessed_line);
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

}  // namespace planner::intake
