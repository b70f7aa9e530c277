#include "planner/input/guesses/explain_guesses.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "planner/base/text/index.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/read_toml.hpp"
#include "planner/input/guesses/print_draft.hpp"
#include "planner/input/guesses/rewrites.hpp"
#include "planner/input/layout/decode.hpp"

namespace planner::guesses {
namespace {

/// A first guess is short, and the rewrites look keys up one by one.
constexpr std::size_t kLongestGuess = 32'000;  // bytes
constexpr std::size_t kMostLinesShown = 60;

Value value_of(const toml::node& node, text::SourceRange where) {
  Value value{.where = where};
  if (const toml::table* table = node.as_table()) {
    value.has_header = !table->is_inline();
    for (const layout::Item& item : layout::items_of(*table))
      value.items.emplace_back(value_of(*item.value, item.where)).key = item.key;
  } else if (const toml::array* array = node.as_array()) {
    value.kind = Value::Kind::list;
    for (const toml::node& each : *array)
      value.items.emplace_back(value_of(each, layout::range_of(each))).has_header = false;
  } else {
    value.kind = node.is_number() || node.is_boolean() ? Value::Kind::plain : Value::Kind::text;
    value.text = node.is_boolean()          ? fmt::format("{}", node.value_or(false))
                 : node.is_integer()        ? fmt::format("{}", node.value_or(std::int64_t{0}))
                 : node.is_floating_point() ? fmt::format("{}", node.value_or(0.0))
                                            : node.value_or(std::string());
    if (node.is_floating_point() && value.text.find_first_of(".ein") == std::string::npos) value.text += ".0";
  }
  return value;
}

std::vector<text::Finding> findings_of_mistakes(const Draft& draft, std::string_view file) {
  std::vector<Mark> order(draft.mistakes.size());
  std::iota(order.begin(), order.end(), Mark{0});
  std::ranges::stable_sort(order, {}, [&](Mark mark) { return draft.mistakes[mark].finding.where; });
  std::vector<text::Finding> findings;
  std::set<Mark> shown;
  for (const Mark mark : order) {
    const Mistake& mistake = draft.mistakes[mark];
    text::Finding& finding = findings.emplace_back(mistake.finding);
    finding.file = file;
    if (mistake.others > 0) finding.message += "; the same in " + text::counted(mistake.others, "more place");
    const std::vector<DraftLine> lines = marked_lines(draft.root, mark, shown);
    if (lines.empty() && !marked_lines(draft.root, mark, {}).empty()) finding.help += ", as in the lines above";
    shown.insert(mark);
    finding.has_lines = !lines.empty();
    if (finding.has_lines) finding.help += ':';
    for (std::size_t i = 0; i < std::min(lines.size(), kMostLinesShown); ++i) finding.help += '\n' + lines[i].text;
    if (lines.size() > kMostLinesShown) finding.help += "\n# and so on";
  }
  return findings;
}

/// Returns the errors that are left in the draft, at their positions in the user's file.
std::vector<text::Finding> errors_left(const Draft& draft, std::string_view file, std::vector<text::Finding> before) {
  const std::vector<DraftLine> lines = all_lines(draft.root);
  std::string text;
  for (const DraftLine& line : lines) text += line.text + '\n';
  std::vector<text::Finding> errors = layout::read_cluster(text, file).findings;
  for (text::Finding& error : errors) {
    error.where = lines.empty() ? text::SourceRange()
                                : lines[std::min(at(std::max(error.where.line, 1)), lines.size()) - 1].where;
    auto same = std::ranges::find(before, error.message, &text::Finding::message);
    if (same == before.end())  // A message may name a line of the draft.
      same = std::ranges::find_if(before, [&](const text::Finding& each) {
        return each.rule == error.rule && each.where.line == error.where.line && each.rule == "duplicate-name";
      });
    if (same == before.end()) continue;
    error = std::move(*same);
    before.erase(same);
  }
  return errors;
}

}  // namespace

layout::Reading read_spec_with_advice(std::string_view text, std::string_view file, const model::FileLookup& read) {
  layout::Reading reading = layout::read_cluster(text, file, read);
  const auto ends_reading = [](const text::Finding& each) {
    return each.rule == "invalid-syntax" || each.rule == "too-large";
  };
  if (reading.cluster || text.size() > kLongestGuess || std::ranges::any_of(reading.findings, ends_reading))
    return reading;
  const toml_text::TomlReading written = toml_text::read_toml(text, file);
  for (const auto& [key, value] : written.table)  // The rewrites need the whole spec in one text.
    if (key == "extends" || value.value_or(std::string()).ends_with(".toml")) return reading;
  Draft draft{value_of(written.table, {}), {}};
  for (const text::Finding& error : reading.findings) draft.error_lines.insert(error.where.line);
  for (const auto rewrite :
       {rewrite_tables, rewrite_layout, rewrite_places, rewrite_settings, rewrite_services, rewrite_fields})
    rewrite(draft);
  if (draft.mistakes.empty()) return reading;
  std::vector<text::Finding> left = errors_left(draft, file, reading.findings);
  if (std::ranges::any_of(left, ends_reading)) return reading;
  reading.findings = findings_of_mistakes(draft, file);
  reading.findings.insert(reading.findings.end(), left.begin(), left.end());
  std::ranges::stable_sort(reading.findings, {}, &text::Finding::where);
  return reading;
}

}  // namespace planner::guesses
