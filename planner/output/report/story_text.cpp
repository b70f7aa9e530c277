// Prints a story as text with 80 columns. A layout of ordinary size fits on one screen.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <sstream>
#include <utility>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kLinesAtBest = 40;
constexpr std::size_t kRulesAtOnce = 3;
constexpr std::size_t kFindingsAtMost = 8;
constexpr std::size_t kNameLines = 2;
constexpr int kSparedRank = 3;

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
  const std::string text = paragraph.lead.empty() ? paragraph.text : paragraph.lead + " " + paragraph.text;
  const int marker = paragraph.marker.empty() ? 0 : text::width_of(paragraph.marker) + 1;
  const int at = indent + 3 * paragraph.depth;
  return hanging(blanks(at) + paragraph.marker, at + marker, text, columns);
}

Lines print(const Command& command, int indent) {
  return {blanks(indent + 3 * command.depth + 2) + text::visible_text(command.text)};
}

/// Where a list of names starts: after its label, or below it if a name would not fit.
struct NameLines {
  std::string first;
  int hang = 0;
};

NameLines place_names(const Names& names, int at, int columns) {
  const std::string label = blanks(at) + text::visible_text(names.label) + ":";
  int widest = 0;
  for (const std::string& name : names.names) widest = std::max(widest, text::width_of(name));
  const int hang = text::width_of(label) + 1;
  return hang + widest <= columns && hang <= columns / 2 ? NameLines{label, hang} : NameLines{label, at + 2};
}

struct PrintedNames {
  Lines lines;
  std::size_t left_out = 0;
};

/// Prints the names that fit on a few lines and the number of the others.
PrintedNames print(const Names& names, int indent, int columns) {
  const auto [label, hang] = place_names(names, indent + 3 * names.depth, columns);
  const bool below = hang <= text::width_of(label);
  std::string text;
  PrintedNames fitting;
  for (std::size_t i = 0; i < names.names.size(); ++i) {
    text += (i == 0 ? "" : " ") + text::visible_text(names.names[i]);
    const std::size_t rest = names.names.size() - i - 1;
    const std::string so_far = rest == 0 ? text : fmt::format("{} and {} more", text, rest);
    const Lines lines = hanging(below ? blanks(hang) : label, hang, so_far, columns);
    if (i > 0 && lines.size() > kNameLines) break;
    fitting = {lines, rest};
  }
  if (below) {
    const int at = indent + 3 * names.depth;
    const Lines title = hanging(blanks(at), at, names.label + ":", columns);
    fitting.lines.insert(fitting.lines.begin(), title.begin(), title.end());
  }
  return fitting;
}

std::vector<int> column_widths(const Table& table) {
  std::vector<int> widths;
  for (std::size_t column = 0; column < table.head.size(); ++column) {
    int width = text::width_of(table.head[column]);
    for (const std::vector<std::string>& row : table.rows)
      width = std::max(width, text::width_of(text::visible_text(row[column])));
    widths.push_back(width);
  }
  return widths;
}

/// The first column gets the width that the others leave. A wider name gets its own line.
Lines print(const Table& table, int indent, int columns) {
  std::vector<int> widths = column_widths(table);
  int others = indent + 2;
  for (std::size_t column = 1; column < widths.size(); ++column) others += widths[column] + 2;
  widths[0] = std::min(widths[0], std::max(columns - others, 4));
  Lines lines;
  const auto print_row = [&](const std::vector<std::string>& row) {
    std::string line = blanks(indent + 2);
    for (std::size_t column = 0; column < row.size(); ++column) {
      std::string cell = text::visible_text(row[column]);
      if (column == 0 && text::width_of(cell) > widths[0]) {
        add(lines, hanging(blanks(indent + 2), indent + 2, cell, columns));
        cell.clear();
      }
      line += cell;
      if (column + 1 < row.size()) line += blanks(widths[column] - text::width_of(cell) + 2);
    }
    lines.push_back(line.substr(0, line.find_last_not_of(' ') + 1));
  };
  print_row(table.head);
  for (const std::vector<std::string>& row : table.rows) print_row(row);
  return lines;
}

std::string severity_and_rule(const text::Finding& finding) {
  return fmt::format("{} {}", finding.severity == text::Severity::info ? "hint" : text::name_of(finding.severity),
                     finding.rule);
}

/// `room` findings with their whole messages, the rules of the others, and the command that prints all.
Lines print(const FindingList& list, std::size_t room, int columns) {
  const std::size_t shown = std::min(room, list.findings.size());
  Lines lines;
  for (std::size_t i = 0; i < shown; ++i) {
    const text::Finding& finding = list.findings[i];
    add(lines, hanging("", 0, fmt::format("{}: {}", severity_and_rule(finding), finding.message), columns));
  }
  std::vector<std::string> others;
  for (std::size_t i = shown; i < list.findings.size(); ++i)
    if (const std::string rule = severity_and_rule(list.findings[i]); std::ranges::find(others, rule) == others.end())
      others.push_back(rule);
  if (shown < list.all)
    add(lines, hanging("", 0,
                       fmt::format("{}: swarmplan lint {}",
                                   others.empty() ? "All findings" : text::folded(others, kRulesAtOnce),
                                   text::shell_word(list.file)),
                       columns));
  return lines;
}

Lines heading(const Story& story) {
  const std::string left = text::visible_text(fmt::format("{}: {}", story.name, story.findings));
  const std::string file = text::visible_text(story.file);
  const int gap = story.columns - text::width_of(left) - text::width_of(file);
  if (gap >= 2) return {left + blanks(gap) + file};
  return {left, file};
}

int indent_of(const Section& section) { return section.title.empty() ? 0 : 2; }

Lines print(const Section& section, std::size_t room, int columns) {
  Lines lines;
  if (!section.title.empty()) lines.push_back(text::upper(section.title));
  const int indent = indent_of(section);
  for (const Block& block : section.blocks) {
    if (const auto* findings = std::get_if<FindingList>(&block)) {
      add(lines, print(*findings, room, columns));
    } else if (const auto* paragraph = std::get_if<Paragraph>(&block)) {
      add(lines, print(*paragraph, indent, columns));
    } else if (const auto* command = std::get_if<Command>(&block)) {
      add(lines, print(*command, indent));
    } else if (const auto* names = std::get_if<Names>(&block)) {
      add(lines, print(*names, indent, columns).lines);
    } else if (const auto* table = std::get_if<Table>(&block)) {
      add(lines, print(*table, indent, columns));
    }
  }
  return lines;
}

std::size_t count_lines(const Story& story, std::size_t room) {
  std::size_t lines = heading(story).size();
  for (const Section& section : story.sections) lines += print(section, room, story.columns).size() + 1;
  return lines;
}

constexpr std::size_t kJoinedNameAtMost = 28;

/// Names a row in the next one if they say the same, so that nobody misses it: "a, b (1 manager each)".
bool join_next(Table& table, std::size_t row) {
  if (row + 1 == table.rows.size()) return false;
  const std::vector<std::string>& cells = table.rows[row];
  std::vector<std::string>& next_cells = table.rows[row + 1];
  const RowSubject& subject = table.subjects[row];
  RowSubject& next = table.subjects[row + 1];
  if (subject.names.empty() || next.names.empty() || subject.count != next.count ||
      !std::equal(cells.begin() + 1, cells.end(), next_cells.begin() + 1, next_cells.end()))
    return false;
  const std::string names = subject.names + ", " + next.names;
  const std::string joined = next.count.empty() ? names : fmt::format("{} ({} each)", names, next.count);
  if (joined.size() > kJoinedNameAtMost) return false;
  next.names = names;
  next_cells.front() = joined;
  return true;
}

/// Removes the least important row. Returns false if no row may be removed.
bool drop_a_row(Story& story) {
  Table* from = nullptr;
  int highest = kSparedRank - 1;
  for (Section& section : story.sections) {
    for (Block& block : section.blocks) {
      auto* table = std::get_if<Table>(&block);
      if (table == nullptr || table->ranks.empty()) continue;
      const int rank = *std::max_element(table->ranks.begin(), table->ranks.end());
      if (rank <= highest) continue;
      highest = rank;
      from = table;
    }
  }
  if (from == nullptr) return false;
  const auto row = std::find(from->ranks.begin(), from->ranks.end(), highest) - from->ranks.begin();
  if (!join_next(*from, static_cast<std::size_t>(row))) ++from->left_out;
  from->rows.erase(from->rows.begin() + row);
  from->ranks.erase(from->ranks.begin() + row);
  from->subjects.erase(from->subjects.begin() + row);
  return true;
}

/// Returns true if a sentence has a list that ends in "and 12 more" or "or 2 more ways". Rules and analyses shorten
/// such lists as they write plain strings. After "more:" the sentence itself names the command.
bool has_shortened_list(const std::string& sentence) {
  std::istringstream stream(sentence);
  std::string before, number, word;
  for (; stream >> word; before = std::exchange(number, word))
    if (word.starts_with("more") && word != "more:" && (before == "and" || before == "or") &&
        number.find_first_not_of("0123456789") == std::string::npos)
      return true;
  return false;
}

/// Returns true if the printed block omits a row, a name or an item of a list. `room` findings are printed.
bool leaves_out(const Block& block, std::size_t room, int indent, int columns) {
  if (const auto* paragraph = std::get_if<Paragraph>(&block))
    return has_shortened_list(paragraph->lead) || has_shortened_list(paragraph->text);
  if (const auto* names = std::get_if<Names>(&block))
    return print(*names, indent, columns).left_out > 0 || has_shortened_list(names->label);
  if (const auto* table = std::get_if<Table>(&block))
    return table->left_out > 0 || std::ranges::any_of(table->rows, [](const std::vector<std::string>& cells) {
             return std::ranges::any_of(cells, has_shortened_list);
           });
  if (const auto* list = std::get_if<FindingList>(&block))
    return std::ranges::any_of(std::span(list->findings).first(std::min(room, list->findings.size())),
                               has_shortened_list, &text::Finding::message);
  return false;
}

bool leaves_out(const Story& story, std::size_t room) {
  for (const Section& section : story.sections)
    for (const Block& block : section.blocks)
      if (leaves_out(block, room, indent_of(section), story.columns)) return true;
  return has_shortened_list(story.findings);
}

}  // namespace

std::string story_text(Story story) {
  while (count_lines(story, 0) > kLinesAtBest && drop_a_row(story)) continue;
  std::size_t room = 0;
  while (room < kFindingsAtMost && count_lines(story, room + 1) <= kLinesAtBest) ++room;
  Lines lines = heading(story);
  for (const Section& section : story.sections) {
    lines.emplace_back();
    add(lines, print(section, room, story.columns));
  }
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  if (story.in_full.empty() || !leaves_out(story, room)) return text;
  for (const std::string& line : hanging("", 0, "Lists in full: " + story.in_full, story.columns)) text += line + "\n";
  return text;
}

}  // namespace planner::report
