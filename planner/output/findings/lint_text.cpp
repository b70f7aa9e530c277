#include "planner/output/findings/lint_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/output/findings/excerpt.hpp"
#include "planner/rules/one_cause.hpp"
#include "planner/rules/rule.hpp"

namespace planner::findings {
namespace {

constexpr int kPageColumns = 118;
constexpr int kFirstLineColumns = 160;     // after the position
constexpr std::size_t kMostOfText = 2000;  // of a name or a sentence: a hostile file may have endless words
constexpr std::size_t kMostOfARule = 50;   // positions shown per rule
constexpr std::size_t kMostExcerpts = 100;
constexpr std::size_t kLongestFixRepeated = 100;  // bytes

constexpr char kBoldType[] = "\x1b[1m";

Terminal colour_of(text::Severity severity) {
  switch (severity) {
    case text::Severity::error: return "\x1b[1;31m";
    case text::Severity::warning: return "\x1b[1;33m";
    case text::Severity::info: break;
  }
  return "\x1b[1;36m";
}

struct Paint {
  bool colour = false;

  Terminal operator()(const Terminal& style, std::string_view text) const {
    return colour ? Terminal("{}{}\x1b[0m", style, text) : Terminal::of(text);
  }
};

std::string shown(std::string_view text) {
  if (text.size() <= kMostOfText) return text::visible_text(text);
  std::size_t end = kMostOfText;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  return text::visible_text(text.substr(0, end)) + "...";
}

struct IndexedFile {
  text::TextIndex index;
  std::vector<docker::Password> passwords;
};

Terminal excerpt_text(const text::Finding& finding, const IndexedFile& file, const Paint& paint,
                      std::optional<int> columns) {
  const int width = columns ? std::min(kPageColumns, *columns - 2) : kPageColumns;
  const Excerpt excerpt = excerpt_at(file.index, finding.where, width, file.passwords);
  if (excerpt.line.empty()) return "";
  const std::string mark = "^" + std::string(static_cast<std::size_t>(excerpt.width - 1), '~');
  return Terminal("  {}\n  {:{}}{}\n", excerpt.line, "", excerpt.caret, paint(colour_of(finding.severity), mark));
}

/// The lines after the first are indented.
std::string broken(const std::string& text, std::optional<int> columns) {
  return columns ? fmt::format("{}", fmt::join(text::wrap(text, *columns - 2), "\n  ")) : text;
}

std::string position_words(const text::Finding& finding) {
  return fmt::format("{}:{}:{}", shown(finding.file), finding.where.line, finding.where.column);
}

/// The first line is never wrapped, because editors read the position and the message from it.
Terminal first_position_text(const rules::JoinedFinding& joined, const IndexedFile* index, const Paint& paint,
                             std::optional<int> columns) {
  const text::Finding& finding = joined.first();
  const std::string severity = fmt::format("{}:", text::name_of(finding.severity));
  const std::string rule = fmt::format("[{}]", shown(finding.rule));
  const rules::DividedMessage message =
      rules::divided_message(joined, kFirstLineColumns - text::width_of(fmt::format("{}  {}", severity, rule)));
  Terminal text = paint(kBoldType, position_words(finding) + ":") + " " + paint(colour_of(finding.severity), severity) +
                  terminal_lines(fmt::format(" {} {}\n", shown(message.first_line), rule));
  if (index != nullptr) text += excerpt_text(finding, *index, paint, columns);
  for (const std::string& more : message.rest) text += Terminal("  {}\n", terminal_lines(broken(shown(more), columns)));
  return text;
}

Terminal covered_rules_text(std::span<const std::string_view> rules, std::optional<int> columns) {
  if (rules.empty()) return "";
  const std::string words = "also covers, with the same fix: " + text::join({rules.begin(), rules.end()}, " and ");
  return Terminal("  {}\n", terminal_lines(broken(words, columns)));
}

/// One line for the positions that add nothing to the message, and one for each of the others.
Terminal further_positions_text(std::span<const rules::FurtherPosition> further, std::optional<int> columns) {
  std::vector<std::string> alike, lines;
  for (const auto& [finding, detail] : further) {
    if (detail.empty())
      alike.push_back(position_words(*finding));
    else
      lines.push_back(position_words(*finding) + ": " + shown(detail));
  }
  if (!alike.empty()) lines.insert(lines.begin(), text::join(alike, ", "));
  Terminal text;
  for (const std::string& line : lines) text += Terminal("  {}\n", terminal_lines(broken("also " + line, columns)));
  return text;
}

/// Lines to paste are never wrapped.
Terminal fix_lines(std::string_view help, bool has_lines, const Paint& paint, std::optional<int> columns) {
  if (help.empty()) return "";
  std::size_t end = has_lines ? help.find('\n') : std::string_view::npos;
  const std::string fix = broken("fix: " + shown(help.substr(0, end)), columns);
  Terminal text("  {}{}\n", paint(kBoldType, "fix:"), terminal_lines(fix.substr(4)));
  while (end != std::string_view::npos) {
    help.remove_prefix(end + 1);
    end = help.find('\n');
    text += Terminal("    {}\n", shown(help.substr(0, end)));
  }
  return text;
}

/// The first source of the rule on the web; empty if it has none.
Terminal link_line(const std::string& name, const Paint& paint) {
  const rules::Rule* rule = rules::find_rule(name);
  const std::size_t begin =
      rule == nullptr ? std::string_view::npos : rule->page.why.find("https://", rule->page.why.find("Source"));
  if (begin == std::string_view::npos) return "";
  return Terminal("  {} {}\n", paint(kBoldType, "see:"),
                  rule->page.why.substr(begin, rule->page.why.find_first_of(" ,;\n", begin) - begin));
}

/// Counts the covered findings too, as the report and the other formats do.
std::string summary(std::span<const rules::JoinedFinding> findings, int allowed) {
  std::string text;
  const auto add = [&](text::Severity severity, std::string_view noun, std::string_view plural) {
    const int count = rules::count_with(findings, severity);
    if (count > 0) text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count, count == 1 ? noun : plural);
  };
  add(text::Severity::error, "error", "errors");
  add(text::Severity::warning, "warning", "warnings");
  add(text::Severity::info, "info", "info");
  if (text.empty()) text = "no findings";
  return allowed == 0 ? text : fmt::format("{}; {} allowed by comments", text, allowed);
}

std::vector<rules::OneCause> hints_last(std::vector<rules::OneCause> causes) {
  std::stable_partition(causes.begin(), causes.end(), [](const rules::OneCause& each) {
    return each.shown->first().severity != text::Severity::info;
  });
  return causes;
}

/// A long fix that several rules share is printed once.
struct FixesTold {
  std::map<std::string, std::string_view> first_rule;  // by the fix
  std::map<std::string_view, int> fixes_of_rule;

  /// It refers only to the first fix of a rule, and says so if the rule has had others since.
  std::string words_for(const std::string& fix, std::string_view rule) {
    if (const auto told = first_rule.find(fix); told != first_rule.end())
      return fmt::format("the same as for {}{} above", fixes_of_rule[told->second] > 1 ? "the first " : "",
                         told->second);
    if (++fixes_of_rule[rule] == 1 && fix.size() > kLongestFixRepeated) first_rule.emplace(fix, rule);
    return fix;
  }
};

/// Indexes each file when it is first needed.
struct Indices {
  const text::Sources& sources;
  std::map<std::string_view, IndexedFile> made;

  const IndexedFile* of(const std::string& file) {
    const auto source = sources.find(file);
    if (source == sources.end()) return nullptr;
    const auto known = made.find(source->first);
    if (known != made.end()) return &known->second;
    std::string_view text = source->second;
    text = text::without_byte_order_mark(text);
    return &(made[source->first] = {text::index_text(text), docker::passwords_in_file(text)});
  }
};

Terminal text_of_causes(const std::vector<rules::OneCause>& causes, const text::Sources& sources, bool colour,
                        std::optional<int> columns) {
  Indices indices{sources, {}};
  const Paint paint{colour};
  std::map<std::string_view, std::size_t> printed, left_out;  // positions, by rule
  FixesTold fixes;
  std::size_t excerpts = 0;
  Terminal text;
  for (const rules::OneCause& cause : hints_last(causes)) {
    const rules::JoinedFinding& joined = *cause.shown;
    const text::Finding& first = joined.first();
    const std::vector<rules::FurtherPosition> further = rules::further_positions(joined);
    const std::size_t before = printed[first.rule];
    const std::size_t positions = 1 + further.size(), fitting = std::min(positions, kMostOfARule - before);
    printed[first.rule] += fitting;
    if (fitting < positions) left_out[first.rule] += positions - fitting;
    if (fitting == 0) continue;
    const bool hint = first.severity == text::Severity::info;
    const IndexedFile* index =
        !hint && !first.about_layout && excerpts++ < kMostExcerpts ? indices.of(first.file) : nullptr;
    if (!text.empty()) text += "\n";
    text += first_position_text(joined, index, paint, columns);
    text += further_positions_text(std::span(further).first(fitting - 1), columns);
    text += fix_lines(fixes.words_for(rules::fix_of(joined), first.rule), first.has_lines, paint, columns);
    text += covered_rules_text(cause.covered_rules, columns);
    if (before == 0 && !hint) text += link_line(first.rule, paint);
  }
  for (const auto& [rule, count] : left_out)
    text += Terminal("\nand {} more [{}]: --format json lists them\n", count, shown(rule));
  return text;
}

}  // namespace

Terminal emit_findings_text(std::span<const text::Finding> findings, const text::Sources& sources, bool colour,
                            std::optional<int> columns) {
  const std::vector<rules::JoinedFinding> joined = rules::join_findings(findings);
  return text_of_causes(rules::causes_of(joined), sources, colour, columns);
}

Terminal emit_lint_text(std::span<const text::Finding> findings, const text::Sources& sources, bool colour,
                        std::optional<int> columns, int allowed) {
  const std::vector<rules::JoinedFinding> joined = rules::join_findings(findings);
  const std::vector<rules::OneCause> causes = rules::causes_of(joined);
  const Terminal text = text_of_causes(causes, sources, colour, columns);
  return Terminal("{}{}{}\n", text, text.empty() ? Terminal() : "\n", summary(joined, allowed));
}

}  // namespace planner::findings
