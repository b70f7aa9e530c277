// Prints a story as text with 80 columns. A layout of ordinary size fits on one screen.
#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "planner/report/story.hpp"
#include "planner/text/shell_word.hpp"
#include "planner/text/text_layout.hpp"
#include "planner/text/visible_text.hpp"
#include "planner/text/wording.hpp"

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

/// Prints the names that fit on a few lines and the number of the others.
Lines print(const Names& names, int indent, int columns) {
  const auto [label, hang] = place_names(names, indent + 3 * names.depth, columns);
  const bool below = hang <= text::width_of(label);
  std::string text;
  Lines fitting;
  for (std::size_t i = 0; i < names.names.size(); ++i) {
    text += (i == 0 ? "" : " ") + text::visible_text(names.names[i]);
    const std::size_t rest = names.names.size() - i - 1;
    const std::string so_far = rest == 0 ? text : fmt::format("{} and {} more", text, rest);
    const Lines lines = hanging(below ? blanks(hang) : label, hang, so_far, columns);
    if (i > 0 && lines.size() > kNameLines) break;
    fitting = lines;
  }
  if (below) {
    const int at = indent + 3 * names.depth;
    const Lines title = hanging(blanks(at), at, names.label + ":", columns);
    fitting.insert(fitting.begin(), title.begin(), title.end());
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

Lines print(const Section& section, std::size_t room, int columns) {
  Lines lines;
  if (!section.title.empty()) lines.push_back(text::upper(section.title));
  const int indent = section.title.empty() ? 0 : 2;
  for (const Block& block : section.blocks) {
    if (const auto* findings = std::get_if<FindingList>(&block)) {
      add(lines, print(*findings, room, columns));
    } else if (const auto* paragraph = std::get_if<Paragraph>(&block)) {
      add(lines, print(*paragraph, indent, columns));
    } else if (const auto* command = std::get_if<Command>(&block)) {
      add(lines, print(*command, indent));
    } else if (const auto* names = std::get_if<Names>(&block)) {
      add(lines, print(*names, indent, columns));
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

/// "a (1 manager)" → "a", " (1 manager"; "a, b (1 manager each)" → "a, b", " (1 manager".
std::pair<std::string, std::string> name_and_count(const std::string& name) {
  const std::size_t start = std::min(name.find(" ("), name.size());
  std::string count = name.substr(start);
  for (const std::string_view end : {")", " each"})
    if (count.ends_with(end)) count.erase(count.size() - end.size());
  return {name.substr(0, start), count};
}

/// Names a row in the next one if they say the same, so that nobody misses it: "a, b (1 manager each)".
bool join_next(Table& table, std::vector<std::vector<std::string>>::iterator row) {
  const auto next = row + 1;
  if (next == table.rows.end() || row->front().empty() || next->front().empty() ||
      !std::equal(row->begin() + 1, row->end(), next->begin() + 1, next->end()))
    return false;
  const auto [first, count] = name_and_count(row->front());
  const auto [second, same] = name_and_count(next->front());
  const std::string joined = first + ", " + second + (count.empty() ? "" : count + " each)");
  if (count != same || joined.size() > kJoinedNameAtMost) return false;
  next->front() = joined;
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
  const auto rank = std::find(from->ranks.begin(), from->ranks.end(), highest);
  const auto row = from->rows.begin() + (rank - from->ranks.begin());
  if (!join_next(*from, row)) ++from->left_out;
  from->rows.erase(row);
  from->ranks.erase(rank);
  return true;
}

/// Returns true if a list ends in "and 12 more" or "or 2 more ways". After "more:" the text itself names the command.
bool leaves_out(const std::string& text) {
  std::istringstream stream(text);
  std::string before, number, word;
  for (; stream >> word; before = std::exchange(number, word))
    if (word.starts_with("more") && word != "more:" && (before == "and" || before == "or") &&
        number.find_first_not_of("0123456789") == std::string::npos)
      return true;
  return false;
}

bool leaves_out_rows(const Story& story) {
  return std::ranges::any_of(story.sections, [](const Section& section) {
    return std::ranges::any_of(section.blocks, [](const Block& block) {
      const auto* table = std::get_if<Table>(&block);
      return table != nullptr && table->left_out > 0;
    });
  });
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
  if (story.in_full.empty() || (!leaves_out(text) && !leaves_out_rows(story))) return text;
  for (const std::string& line : hanging("", 0, "Lists in full: " + story.in_full, story.columns)) text += line + "\n";
  return text;
}

}  // namespace planner::report
