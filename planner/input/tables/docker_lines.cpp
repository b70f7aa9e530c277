// A mail wraps at blanks, and a terminal anywhere. Both ways to join the lines are tried, and the columns decide.
#include "planner/input/tables/docker_lines.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/text_position.hpp"

namespace planner::tables {
namespace {

/// Lines that reach `edge` are joined without a blank.
std::string joined_lines(Lines lines, int edge) {
  std::string joined;
  for (const std::string_view line : lines) joined.append(line).append(text::code_points(line) >= edge ? "" : " ");
  return joined;
}

constexpr int kNoEdge = 1 << 30;
constexpr std::size_t kMostWrappedWords = 14;  // A wrapped heading has at most this many words.
constexpr std::size_t kMostRemarked = 100;     // A remark is looked for only in rows with fewer words.

int widest_of(Lines lines) {
  int widest = 0;
  for (const std::string_view line : lines) widest = std::max(widest, text::code_points(line));
  return widest;
}

/// Returns the text between the first quote and the last.
std::string quoted_text(std::string_view line, Words cell) {
  const std::string_view rest = line.substr(static_cast<std::size_t>(cell[0].raw.data() - line.data()));
  const std::size_t open = rest.find('"'), close = rest.rfind('"');
  if (open == std::string_view::npos) return text_of(cell);
  return std::string(rest.substr(open + 1, close > open ? close - open - 1 : std::string_view::npos));
}

/// Returns the line up to its last arrow or comment sign, unless what follows may belong to the row.
std::string_view without_remark(std::string_view line) {
  const std::vector<Word> words = words_of(line);
  for (std::size_t at = words.size(); at-- > 1;) {
    const std::string_view raw = words[at].raw;
    const std::size_t sign =
        raw.starts_with('#') || raw.starts_with("//") ? 0 : std::min({raw.find("<-"), raw.find("<<"), raw.find("←")});
    if (sign != std::string_view::npos)
      return line.substr(0, static_cast<std::size_t>(raw.data() - line.data()) + sign);
    if (is_state_word(words[at]) || is_docker_id(words[at].text)) break;
  }
  return line;
}

/// The last cell of a row that fits may still be a remark, or a part of a number.
std::string why_last_cell_is_unclear(std::string_view line, const Heading& heading, const RowFit& fit) {
  std::size_t last = fit.cells.size() - 1;
  while (last > 0 && fit.cells[last].empty()) --last;
  if (fit.cells[last].empty()) return {};
  const std::string_view before = line.substr(0, static_cast<std::size_t>(fit.cells[last][0].raw.data() - line.data()));
  const Column& column = heading.columns[last];
  if (means(column, Cell::manager_status) && without_remark(before).size() < before.size())
    return "its MANAGER STATUS may be a remark";
  if (means(column, Cell::replicas) && column.start >= 0 && last + 1 < fit.cells.size() && text::is_digit(line.back()))
    return fmt::format("it ends before its {}", heading.columns[last + 1].heading);
  return {};
}

RowRead row_in(std::string_view line, const Heading& heading) {
  const std::vector<Word> words = bare_words_of(line);
  const RowFit fit = fit_row(words, heading.columns);
  if (fit.cells.empty()) {
    const std::string_view shorter = words.size() < kMostRemarked ? without_remark(line) : line;
    return shorter.size() < line.size() ? row_in(shorter, heading) : RowRead{.why_not = fit.why_not};
  }
  DockerRow row{heading.table->listed};
  bool ended = false;  // All cells from MANAGER STATUS on are empty.
  for (std::size_t at = 0; at < fit.cells.size(); ++at) {
    const Column& column = heading.columns[at];
    const Words cell = fit.cells[at];
    ended = (ended || means(column, Cell::manager_status)) && cell.empty();
    row.may_be_cut = ended && (row.may_be_cut || means(column, Cell::engine));
    if (column.meaning >= 0 && !cell.empty() && !means(column, Cell::unused))
      row[static_cast<Cell>(column.meaning)] = means(column, Cell::error) ? quoted_text(line, cell) : text_of(cell);
  }
  if (std::string why = why_last_cell_is_unclear(line, heading, fit); !why.empty()) return {.why_not = std::move(why)};
  if (heading.is_cut && means(heading.columns.back(), Cell::engine)) row[Cell::engine].clear();
  if (row[Cell::id].empty() && row[Cell::name].empty()) return {.why_not = "it lacks its HOSTNAME"};
  if (row.listed == Listed::tasks && row[Cell::node].empty() && row[Cell::status].starts_with("Running"))
    return {.why_not = "it runs, and lacks its IMAGE or its NODE"};
  return {std::move(row)};
}

/// Returns false if the last letter or digit shows that the line is not a heading. This rules out most lines quickly.
bool may_end_in_capitals(std::string_view line) {
  const auto last = std::find_if(line.rbegin(), line.rend(), text::is_ascii_alnum);
  if (last == line.rend()) return false;
  const bool escaped = last + 1 != line.rend() && last[1] == '\\';  // An escape such as \n is a separator.
  return escaped || (*last >= 'A' && *last <= 'Z');
}

bool differ_but_for_error(DockerRow a, const DockerRow& b) {
  a[Cell::error] = b[Cell::error];
  return a != b;
}

}  // namespace

std::optional<HeadingRead> read_heading(Lines lines) {
  if (!may_end_in_capitals(lines[0])) return std::nullopt;
  const std::vector<Word> words = bare_words_of(lines[0]);
  const auto first = std::find_if_not(words.rbegin(), words.rend(), is_heading_word).base();
  if (first == words.end() || std::any_of(words.begin(), first, is_state_word)) return std::nullopt;
  std::string_view prefix = lines[0].substr(0, static_cast<std::size_t>(first->raw.data() - lines[0].data()));
  prefix = prefix.substr(0, prefix.find_last_not_of(" \t") + 1);
  std::vector<std::string_view> own;
  std::size_t count_of_words = 0;
  for (const std::string_view line : lines) {
    const std::vector<Word> more = bare_words_of(without_prefix(line, prefix));
    count_of_words += more.size();
    if (!own.empty() && (count_of_words > kMostWrappedWords || !std::ranges::all_of(more, is_heading_word))) break;
    own.push_back(without_prefix(line, prefix));
  }
  for (std::size_t count = own.size(); count > 0; --count)
    for (const int edge : {kNoEdge, widest_of(Lines(own).first(count))}) {
      const std::string line = joined_lines(Lines(own).first(count), edge);
      std::optional<Heading> heading = docker_heading(bare_words_of(line));
      const auto is_known = [](const Column& column) { return column.meaning >= 0; };
      if (heading && (count == 1 || std::ranges::all_of(heading->columns, is_known)))
        return HeadingRead{std::move(*heading), count, prefix, text::code_points(own[0])};
    }
  return std::nullopt;
}

RowRead read_row(Lines lines, const Heading& heading, int width) {
  for (std::size_t count = lines.size(); count > 1; --count) {
    const Lines some = lines.first(count);
    const std::string of_mail = joined_lines(some, kNoEdge);
    // A remark, or an error without its end, would take any line.
    if (without_remark(of_mail).size() < of_mail.size() - some.back().size()) continue;
    RowRead read = row_in(of_mail, heading);
    if (RowRead other = row_in(joined_lines(some, std::max(width, widest_of(some))), heading); other.row) {
      if (read.row && differ_but_for_error(*read.row, *other.row))
        return {.why_not = "it goes on in the next line, and the two can be joined in more than one way"};
      read = std::move(other);
    }
    read.lines = count;
    const auto quotes = std::ranges::count(joined_lines(some.first(count - 1), kNoEdge), '"');
    const bool ends_error = some.back().find('"') != std::string_view::npos && (quotes == 0 || quotes % 2 == 1);
    if (read.row && ((*read.row)[Cell::error].empty() || ends_error)) return read;
  }
  return row_in(lines[0], heading);
}

std::string_view without_prefix(std::string_view line, std::string_view prefix) {
  const auto skip = [](std::string_view& text, std::string_view characters) {
    text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
  };
  if (prefix.empty()) return line;
  std::string_view rest = line;
  while (!prefix.empty()) {
    skip(prefix, " \t");
    skip(rest, " \t");
    if (rest.empty() || (text::is_digit(prefix[0]) ? !text::is_digit(rest[0]) : prefix[0] != rest[0])) return line;
    const bool number = text::is_digit(prefix[0]);
    for (std::string_view* text : {&prefix, &rest}) {
      text->remove_prefix(1);
      if (number) skip(*text, "0123456789");
    }
  }
  if (rest.empty()) return rest;
  return rest[0] == ' ' || rest[0] == '\t' ? rest.substr(1) : line;
}

}  // namespace planner::tables
