#include "planner/commands/lint/baseline.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/output/report/story/finding_keys.hpp"
#include "planner/rules/explain/form_errors.hpp"
#include "planner/rules/rule.hpp"

namespace planner::lint {
namespace {

/// Without the blanks that editors add to the end of a line or take from it. Empty for a comment.
std::string tidied(std::string_view line) {
  std::string key(line.starts_with('#') ? "" : line.substr(0, line.find_last_not_of(" \t\r") + 1));
  return std::ranges::count(key, '\t') == 1 ? key + "\t" : key;  // a finding without a place
}

/// A line may name its rule as an earlier release did.
std::string with_current_name(std::string line) {
  const std::size_t end = line.find('\t');
  const rules::Rule* rule = rules::find_rule(std::string_view(line).substr(0, end));
  return rule == nullptr ? line : line.replace(0, end, rule->name);
}

/// Lines with the number of times that each is there.
std::map<std::string, int> read_lines(std::string_view text) {
  std::map<std::string, int> lines;
  while (!text.empty()) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (std::string key = tidied(line); !key.empty()) ++lines[with_current_name(std::move(key))];
  }
  return lines;
}

std::string_view file_of(std::string_view line) {
  line.remove_prefix(std::min(line.find('\t') + 1, line.size()));
  return line.substr(0, line.find('\t'));
}

/// A key has masks in place of passwords, but the stored line may have the passwords themselves.
std::map<std::string, int>::iterator find_line(std::map<std::string, int>& lines, const std::string& key) {
  const std::size_t mask = key.find(docker::kMask);
  if (mask == std::string::npos) return lines.find(key);
  const std::string start = key.substr(0, mask);
  for (auto line = lines.lower_bound(start); line != lines.end() && line->first.starts_with(start); ++line)
    if (line->second > 0 && docker::matches_masked(key, line->first)) return line;
  return lines.end();
}

/// A finding on several services stands at one of them, and a line for any of the others covers it too.
bool is_for_one_of_its_services(std::string_view line, const text::Finding& finding) {
  constexpr std::string_view kBeforeKey = "\tservices.";
  const std::size_t place = line.rfind(kBeforeKey);
  if (!line.starts_with(finding.rule + "\t") || place == std::string_view::npos) return false;
  line.remove_prefix(place + kBeforeKey.size());
  const std::string key(line.substr(0, line.find('.')));
  return std::ranges::any_of(finding.services,
                             [&](const std::string& name) { return name == key || name.ends_with("_" + key); });
}

/// Returns the rules whose findings may be left out because one of `findings` says more. Their lines are not outdated.
std::set<std::string_view> superseded_rules(std::span<const text::Finding> findings) {
  std::set<std::string_view> superseded;
  for (const text::Finding& finding : findings) {
    if (rules::id_of(finding) == rules::RuleId::network_too_small)
      superseded.insert(rules::rule_name(rules::RuleId::network_nearly_full));
    if (rules::id_of(finding) == rules::RuleId::start_first_deadlock)
      superseded.insert(rules::rule_name(rules::RuleId::start_first_blocked));
  }
  return superseded;
}

}  // namespace

bool may_be_known(const text::Finding& finding) { return rules::find_form_error(finding.rule) == nullptr; }

int wrong_line(std::string_view baseline) {
  for (int number = 1; !baseline.empty(); ++number) {
    const std::string_view line = baseline.substr(0, baseline.find('\n'));
    baseline.remove_prefix(std::min(line.size() + 1, baseline.size()));
    if (const std::string key = tidied(line); !key.empty() && std::ranges::count(key, '\t') != 2) return number;
  }
  return 0;
}

std::string print_baseline(std::span<const text::Finding> findings, const text::Sources& sources) {
  std::vector<std::string> lines = report::finding_keys(findings, sources);
  for (std::size_t i = findings.size(); i-- > 0;)
    if (!may_be_known(findings[i])) lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(i));
  std::ranges::sort(lines);
  std::string text =
      "# Findings that swarmplan lint --baseline ignores: rule, file, subject. --write-baseline updates them.\n";
  for (const std::string& line : lines) text += line + "\n";
  return text;
}

Compared compare_with_baseline(std::span<const text::Finding> findings, const text::Sources& sources,
                               std::string_view baseline, std::span<const std::string> folders) {
  std::map<std::string, int> left = read_lines(baseline);
  const std::vector<std::string> keys = report::finding_keys(findings, sources);
  Compared compared;
  for (std::size_t i = 0; i < findings.size(); ++i) {
    const auto line = find_line(left, tidied(keys[i]));
    if (line != left.end() && line->second > 0 && may_be_known(findings[i])) {
      --line->second;
      ++compared.known;
    } else {
      compared.fresh.push_back(i);
    }
  }
  std::set<std::string, std::less<>> judged;
  for (const auto& [name, text] : sources) judged.insert(text::visible_text(text::path_from("", name)));
  compared.known += static_cast<int>(std::erase_if(compared.fresh, [&](std::size_t i) {
    if (findings[i].services.size() < 2) return false;
    const auto line = std::ranges::find_if(left, [&](const auto& each) {
      return each.second > 0 && judged.contains(file_of(each.first)) &&
             is_for_one_of_its_services(each.first, findings[i]);
    });
    if (line != left.end()) --line->second;
    return line != left.end();
  }));
  const auto is_judged = [&](std::string_view file) {
    return judged.contains(file) ||
           std::ranges::any_of(folders, [&](const std::string& folder) { return file.starts_with(folder); });
  };
  const std::set<std::string_view> superseded = superseded_rules(findings);
  for (const auto& [line, count] : left)
    if (is_judged(file_of(line)) && !superseded.contains(line.substr(0, line.find('\t'))))
      compared.mended.insert(compared.mended.end(), static_cast<std::size_t>(count), docker::masked_value("", line));
  return compared;
}

}  // namespace planner::lint
