// Prints the findings as collapsed HTML sections, grouped by rule.
#include <algorithm>
#include <functional>
#include <map>

#include "planner/base/text/wording.hpp"
#include "planner/output/page/page_parts.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/rules/joined_findings.hpp"
#include "planner/rules/rule.hpp"

namespace planner::page {
namespace {

constexpr std::size_t kFindingsOfRuleAtMost = 20;

using FindingGroup = std::vector<const text::Finding*>;

/// Groups the findings by severity and rule. Errors come first, and otherwise the findings keep their order.
std::vector<FindingGroup> grouped(const std::vector<text::Finding>& findings) {
  std::vector<FindingGroup> groups;
  for (const text::Severity severity : {text::Severity::error, text::Severity::warning, text::Severity::info}) {
    std::map<std::string_view, std::size_t> by_rule;
    for (const text::Finding& finding : findings) {
      if (finding.severity != severity) continue;
      const auto [found, fresh] = by_rule.try_emplace(finding.rule, groups.size());
      if (fresh) groups.emplace_back();
      groups[found->second].push_back(&finding);
    }
  }
  return groups;
}

/// Counts the entries of the list: "1 error, 2 info".
std::string count_words(const std::vector<FindingGroup>& groups) {
  std::map<text::Severity, int, std::greater<>> counts;
  for (const FindingGroup& group : groups) ++counts[group.front()->severity];
  std::vector<std::string> parts;
  parts.reserve(counts.size());
  for (const auto& [severity, count] : counts)
    parts.push_back(severity == text::Severity::info ? fmt::format("{} info", count)
                                                     : text::counted(count, name_of(severity)));
  return fmt::to_string(fmt::join(parts, ", "));
}

Xml fix_html(const std::string& help) {
  return help.empty() ? Xml() : Xml("<p><b>Fix:</b> {}</p>", sentence_html(rules::in_one_line(help)));
}

Xml group_html(const FindingGroup& group) {
  const text::Finding& first = *group.front();
  const rules::Rule* rule = rules::find_rule(first.rule);
  const bool one_fix = std::ranges::all_of(group, [&](const text::Finding* each) { return each->help == first.help; });
  Xml html("<details><summary><span class=\"severity {0}\">{0}</span> {1}{2}</summary>\n<ul>\n",
           name_of(first.severity), sentence_html(rule == nullptr ? first.rule : rule->page.summary),
           group.size() == 1 ? Xml() : Xml(" <span class=\"quiet\">{} times</span>", group.size()));
  for (const text::Finding* finding : std::span(group).first(std::min(group.size(), kFindingsOfRuleAtMost)))
    html += Xml("<li><p>{}</p>{}<p class=\"quiet\">{}, line {}</p></li>\n", sentence_html(finding->message),
                one_fix ? Xml() : fix_html(finding->help), finding->file, finding->where.line);
  html += "</ul>\n";
  if (group.size() > kFindingsOfRuleAtMost)
    html += Xml("<p><code>swarmplan lint</code> prints the other {}.</p>\n", group.size() - kFindingsOfRuleAtMost);
  if (one_fix) html += fix_html(first.help);
  return html + Xml("<p class=\"quiet\"><code>swarmplan explain {}</code></p>\n</details>\n", first.rule);
}

}  // namespace

Xml findings_html(const std::vector<text::Finding>& findings) {
  if (findings.empty()) return {};
  const std::vector<FindingGroup> groups = grouped(findings);
  Xml html("<section class=\"findings\">\n<details><summary><h2>Findings: {}</h2></summary>\n", count_words(groups));
  for (const FindingGroup& group : groups) html += group_html(group);
  return html + "</details>\n</section>\n";
}

}  // namespace planner::page
