// Prints a story as text. Paragraphs and the cells of tables are wrapped, and nothing is left out.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <numeric>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::report {
namespace {

constexpr int kColumnGap = 2;
constexpr int kWholePhrase = 28;     // "NO QUORUM in 35 of 210 cases"
constexpr int kLongestVerdict = 36;  // "2 services STOP, 4 services may stop"
constexpr int kNarrowestLabel = 15;  // of the first column of a table: "any three zones"

using Lines = std::vector<std::string>;

std::string blanks(int count) { return std::string(static_cast<std::size_t>(std::max(count, 0)), ' '); }

void add(Lines& lines, const Lines& more) { lines.insert(lines.end(), more.begin(), more.end()); }

Lines hanging(const std::string& first, int indent, std::string_view text, int columns) {
  Lines lines;
  for (const std::string& line : text::wrap(text::visible_text(text), columns - indent))
    lines.push_back((lines.empty() ? first + blanks(indent - text::width_of(first)) : blanks(indent)) + line);
  return lines;
}

Lines print(const Paragraph& paragraph, int indent, int columns) {
  const std::string text =
      paragraph.lead + (paragraph.lead.empty() || paragraph.text.empty() ? "" : " ") + paragraph.text;
  const int marker = paragraph.marker.empty() ? 0 : text::width_of(paragraph.marker) + 1;
  const int at = indent + 3 * paragraph.depth;
  return hanging(blanks(at) + paragraph.marker, at + marker, text, columns);
}

Lines print(const Command& command, int indent, int /*columns*/) {
  return {blanks(indent + 3 * command.depth + 2) + text::visible_text(command.text)};
}

Lines print(const Listing& listing, int indent, int /*columns*/) {
  Lines lines;
  for (const std::string& line : listing.lines)
    lines.push_back(blanks(indent + 3 * listing.depth + 2) + text::visible_text(line));
  return lines;
}

/// The names follow the label, or stand below it if it is long.
Lines print(const Names& names, int indent, int columns) {
  const int at = indent + 3 * names.depth;
  const std::string label = blanks(at) + text::visible_text(names.label) + ":";
  const std::string all = fmt::to_string(fmt::join(names.names, " "));
  int widest = 0;
  for (const std::string& name : names.names) widest = std::max(widest, text::width_of(name));
  if (const int hang = text::width_of(label) + 1; hang + widest <= columns && hang <= columns / 2)
    return hanging(label, hang, all, columns);
  Lines lines = hanging(blanks(at), at, names.label + ":", columns);
  add(lines, hanging("", at + 3, all, columns));
  return lines;
}

int widest_line(const Lines& lines) {
  int width = 0;
  for (const std::string& line : lines) width = std::max(width, text::width_of(line));
  return width;
}

/// "ok, at least 6 of 7" breaks after its comma first, and never inside "6 of 7". A longer cell breaks as a sentence
/// does.
Lines wrap_cell(const std::string& cell, int width) {
  if (text::width_of(cell) > kLongestVerdict) return text::wrap(cell, width);
  Lines lines;
  for (std::size_t at = 0, end = 0; lines.empty() || at < cell.size(); at = end + 1) {
    end = std::min(cell.find(", ", at), cell.size() - 1) + 1;
    const std::string clause = cell.substr(at, end - at);
    if (!lines.empty() && text::width_of(lines.back()) + 1 + text::width_of(clause) <= width)
      lines.back() += " " + clause;
    else
      for (const std::string& line : text::wrap(boost::replace_all_copy(clause, " of ", "~of~"), width))
        lines.push_back(boost::replace_all_copy(line, "~of~", " of "));
  }
  return lines;
}

/// Narrows the widest columns until all fit into `room`, keeping phrases of up to `whole` columns on one line. No word
/// is broken, but a long name in the first column may take a line of its own. Returns nothing if that is not enough.
std::vector<int> column_widths(const std::vector<Lines>& rows, int room, int whole) {
  std::vector<int> widths(rows.front().size()), least(widths.size());
  for (const Lines& row : rows)
    for (std::size_t column = 0; column < row.size(); ++column) {
      const std::string& cell = row[column];
      widths[column] = std::max(widths[column], std::min(room, text::width_of(cell)));
      least[column] = std::max(least[column], widest_line(wrap_cell(cell, whole)));
    }
  least.front() = std::min(least.front(), std::max(whole, kNarrowestLabel));
  const int gaps = kColumnGap * (static_cast<int>(widths.size()) - 1);
  if (std::accumulate(least.begin(), least.end(), gaps) > room) return {};
  for (int over = std::accumulate(widths.begin(), widths.end(), gaps) - room; over > 0; --over) {
    int* widest = nullptr;
    for (std::size_t column = 0; column < widths.size(); ++column)
      if (widths[column] > least[column] && (widest == nullptr || widths[column] > *widest)) widest = &widths[column];
    if (widest != nullptr) --*widest;
  }
  return widths;
}

Lines print_row(const Lines& row, const std::vector<int>& widths, int indent, int columns) {
  std::vector<Lines> cells;
  for (std::size_t column = 0; column < row.size(); ++column) cells.push_back(wrap_cell(row[column], widths[column]));
  Lines lines;
  if (widest_line(cells.front()) > widths.front()) {
    lines = hanging("", indent, row.front(), columns);
    cells.front().clear();
  }
  for (std::size_t at = 0; at < std::ranges::max_element(cells, {}, &Lines::size)->size(); ++at) {
    std::string line = blanks(indent);
    for (std::size_t column = 0; column < row.size(); ++column) {
      const std::string cell = at < cells[column].size() ? cells[column][at] : "";
      line += cell + blanks(widths[column] - text::width_of(cell) + kColumnGap);
    }
    lines.push_back(line.substr(0, line.find_last_not_of(' ') + 1));
  }
  return lines;
}

/// For a page that is too narrow for the columns: a line for each cell.
Lines print_stacked(const Table& table, int indent, int columns) {
  Lines lines;
  for (const Lines& row : table.rows) {
    add(lines, hanging("", indent, table.head.front() + " " + row.front(), columns));
    for (std::size_t column = 1; column < row.size(); ++column)
      if (!row[column].empty()) add(lines, hanging("", indent + 2, table.head[column] + ": " + row[column], columns));
  }
  return lines;
}

Lines print(const Table& table, int indent, int columns) {
  std::vector<Lines> rows{table.head};
  rows.insert(rows.end(), table.rows.begin(), table.rows.end());
  for (Lines& row : rows)
    for (std::string& cell : row) cell = text::visible_text(cell);
  const int at = table.fates.empty() ? indent + 2 : indent;
  std::vector<int> widths;
  for (int whole = kWholePhrase; widths.empty() && whole > 0; whole -= 2)
    widths = column_widths(rows, columns - at, whole);
  if (widths.empty()) return print_stacked(table, at, columns);
  Lines lines;
  for (const Lines& row : rows) add(lines, print_row(row, widths, at, columns));
  return lines;
}

/// A command is never wrapped: it stands below its topic if either is too long.
Lines print(const Pointers& pointers, int indent, int columns) {
  const int at = kPointerIndent;
  Lines lines;
  for (const auto& [topic, words] : pointers.lines) {
    const std::string command = text::visible_text(words);
    const bool fits = at + text::width_of(command) <= columns;
    if (fits && indent + text::width_of(topic) + kColumnGap <= at)
      lines.push_back(blanks(indent) + topic + blanks(at - indent - text::width_of(topic)) + command);
    else
      add(lines, {blanks(indent) + topic, blanks(fits ? at : indent + 2) + command});
  }
  return lines;
}

Lines heading(const Story& story) {
  const std::string left = text::visible_text(story.findings.empty() ? story.name : story.name + ": " + story.findings);
  const std::string file = text::visible_text(story.file);
  const int gap = story.columns - text::width_of(left) - text::width_of(file);
  if (gap >= 2) return {left + blanks(gap) + file};
  Lines lines = text::wrap(left, story.columns);
  lines.push_back(file);
  return lines;
}

/// The notes on the table of losses are indented like it, after an empty line.
Lines print(const Section& section, const Story& story) {
  Lines lines;
  if (!section.title.empty()) lines.push_back(story.capital_titles ? text::upper(section.title) : section.title);
  const bool losses = section.purpose == Purpose::losses;
  const int indent = section.title.empty() && !losses && section.purpose != Purpose::pointers ? 0 : 2;
  for (const Block& block : section.blocks) {
    if (losses && &block == section.blocks.data() + 1) lines.emplace_back();
    add(lines, std::visit([&](const auto& each) { return print(each, indent, story.columns); }, block));
  }
  return lines;
}

}  // namespace

std::string story_text(const Story& story) {
  Lines lines = story.name.empty() && story.file.empty() ? Lines() : heading(story);
  for (const Section& section : story.sections) {
    if (!lines.empty()) lines.emplace_back();
    add(lines, print(section, story));
  }
  if (!story.result.empty()) {
    if (story.sections.empty() || story.sections.back().purpose != Purpose::limits) lines.emplace_back();
    lines.push_back("Result: " + text::visible_text(story.result) + ".");
  }
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  return text;
}

SplitReport split_off_result(std::string_view text) {
  const std::size_t start = text.rfind('\n', text.size() - 2) + 1;
  return {text.substr(0, start), text.substr(start)};
}

}  // namespace planner::report
