// Properties of all rules, and their examples, which are each rule's first test.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <span>

#include "planner/commands/lint/lint.hpp"
#include "planner/rules/explain/form_errors.hpp"
#include "planner/rules/run_rules.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::registry_test {
namespace {

std::string file_name_of(const rules::Rule& rule) {
  std::string name(rule.name);
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

TEST_CASE("every rule is complete and has a unique name") {
  std::set<std::string_view> names;
  for (const rules::Rule* rule : rules::all_rules()) {
    CAPTURE(rule->name);
    CHECK(names.insert(rule->name).second);
    CHECK(rules::find_rule(rule->name) == rule);
    CHECK(rules::find_form_error(rule->name) == nullptr);
    CHECK(rule->name.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == std::string_view::npos);
    for (const std::string_view text : {rule->page.summary, rule->page.why, rule->page.fix}) CHECK_FALSE(text.empty());
    CHECK(rule->page.summary.find('\n') == std::string_view::npos);
    CHECK_FALSE(rule->page.bad.empty());
    CHECK_FALSE(rule->page.good.empty());
    REQUIRE_FALSE(std::holds_alternative<std::monostate>(rule->check));
  }
  CHECK(rules::find_rule("quorum-lost-with") == nullptr);
}

TEST_CASE("every page in a rules folder defines the rule of its name, in the group of the folder") {
  std::set<std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(repository("planner/rules/checks")))
    if (entry.path().extension() == ".md" && entry.path().parent_path().filename() != "checks")
      files.insert(entry.path().parent_path().filename().string() + "/" + entry.path().stem().string());
  std::set<std::string> listed;
  for (const rules::Rule* rule : rules::all_rules())
    listed.insert(std::string(rules::group_of(*rule).name) + "/" + file_name_of(*rule));
  CHECK(files == listed);
}

TEST_CASE("the groups are consecutive, and each is sorted by name") {
  std::size_t first = 0;
  for (const rules::RuleGroup& group : rules::rule_groups()) {
    CAPTURE(group.name);
    CHECK_FALSE(group.rules.empty());
    CHECK(group.rules.data() == rules::all_rules().data() + first);
    CHECK(std::ranges::is_sorted(group.rules, {}, [](const rules::Rule* rule) { return file_name_of(*rule); }));
    first += group.rules.size();
  }
  CHECK(first == rules::all_rules().size());
}

TEST_CASE("all documented rules exist, with their documented highest severity") {
  const std::pair<std::string_view, text::Severity> contract[] = {
      {"no-managers", text::Severity::error},
      {"survival-goal-missed", text::Severity::error},
      {"quorum-lost-with-domain", text::Severity::error},
      {"managers-in-one-zone", text::Severity::error},
      {"manager-count-even", text::Severity::warning},
      {"manager-count-low", text::Severity::error},
      {"manager-count-high", text::Severity::error},
      {"two-sites-only", text::Severity::info},
      {"zone-without-loadbalancer", text::Severity::warning},
      {"region-single-zone", text::Severity::info},
      {"label-missing", text::Severity::error},
      {"label-unusable", text::Severity::error},
      {"spread-single-value", text::Severity::warning},
      {"spread-nested-on-old-engine", text::Severity::error},
  };
  for (const auto& each : contract) {
    CAPTURE(each.first);
    const rules::Rule* rule = rules::find_rule(each.first);
    REQUIRE(rule != nullptr);
    CHECK(rule->severity == each.second);
  }
}

void check_bad(const rules::Rule& rule, const std::vector<text::Finding>& findings, std::string_view file) {
  CAPTURE(rule.name);
  CAPTURE(file);
  CHECK(std::ranges::any_of(findings, [&](const text::Finding& finding) { return finding.rule == rule.name; }));
  for (const text::Finding& finding : findings) {
    CAPTURE(finding.message);
    // Whoever selects worker-down alone must still hear of workers that are all down.
    if (rule.name == "all-nodes-down" && finding.rule == "worker-down") continue;
    CHECK(finding.rule == rule.name);
    CHECK(finding.severity <= rule.severity);
    // In the example itself, or in a file that it names.
    CHECK((finding.file == file ||
           std::ranges::find(rule.page.bad, finding.file, &text::SourceFile::name) != rule.page.bad.end()));
    CHECK_FALSE(finding.message.empty());
    CHECK_FALSE(finding.help.empty());
  }
}

void check_good(const rules::Rule& rule, const std::vector<text::Finding>& findings) {
  CAPTURE(rule.name);
  for (const text::Finding& finding : findings) {
    CAPTURE(finding.message);
    CHECK(finding.rule != rule.name);
    CHECK(rules::find_rule(finding.rule) != nullptr);  // an error of form would not test the rule
  }
}

bool judges_files(const rules::Rule& rule) {
  const auto of_files = [](const rules::Check& check) {
    return !std::holds_alternative<std::monostate>(check) &&
           !std::holds_alternative<rules::CheckOf<rules::Facts>>(check) &&
           !std::holds_alternative<rules::CheckOf<rules::AbsentNodes>>(check);
  };
  return of_files(rule.check) || of_files(rule.also);
}

/// A rule on a stack file and a layout needs both; each other example is one file with the files that it names.
bool judged_together(const rules::Rule& rule) {
  const auto shows = [&](std::string_view ending) {
    return std::ranges::any_of(rule.page.bad,
                               [&](const text::SourceFile& file) { return file.name.ends_with(ending); });
  };
  return shows(".toml") && (judges_files(rule) ? shows("stack.yml") : shows("nodes.json"));
}

TEST_CASE("a bad example triggers its rule and no other, a good one does not trigger it") {
  for (const rules::Rule* rule : rules::all_rules()) {
    if (judged_together(*rule) || rules::is_practice(*rule) || rule->name == "stack-file-incomplete")
      continue;  // below
    const auto judges = [&](const text::SourceFile& file) {
      return (judges_files(*rule) || file.name.ends_with(".toml") || file.name.ends_with(".json")) &&
             !file.name.ends_with(".txt") && !file.name.ends_with(".env");
    };
    CHECK(std::ranges::any_of(rule->page.bad, judges));
    CHECK(std::ranges::any_of(rule->page.good, judges));
    for (const text::SourceFile& file : rule->page.bad)
      if (judges(file)) check_bad(*rule, judge_file(file, rule->page.bad), file.name);
    for (const text::SourceFile& file : rule->page.good)
      if (judges(file)) check_good(*rule, judge_file(file, rule->page.good));
  }
}

TEST_CASE("examples of the rule on files that were found in a folder") {
  const rules::Rule& rule = *rules::find_rule("stack-file-incomplete");
  const auto judged = [](const text::SourceFile& file) {
    const std::string name(file.name);
    return lint::lint({{name, std::string(file.text)}}, {.found = {name}}).findings;
  };
  check_bad(rule, judged(rule.page.bad[0]), rule.page.bad[0].name);
  check_good(rule, judged(rule.page.good[0]));
}

TEST_CASE("examples of advice, which is given only where it is asked for") {
  for (const rules::Rule* rule : rules::all_rules()) {
    if (!rules::is_practice(*rule)) continue;
    const auto judged = [&](const text::SourceFile& file, bool practice) {
      const std::string name(file.name);
      return lint::lint({{name, std::string(file.text)}}, {.order = {name}, .practice = practice}).findings;
    };
    check_bad(*rule, judged(rule->page.bad[0], true), rule->page.bad[0].name);
    CHECK(judged(rule->page.bad[0], false).empty());
    CHECK(judged(rule->page.good[0], true).empty());
  }
}

TEST_CASE("examples of rules on a spec and a stack together") {
  const auto findings_of = [](std::span<const text::SourceFile> files) {
    text::Sources sources;
    std::vector<std::string> order;
    for (const text::SourceFile& file : files) {
      sources.emplace(file.name, file.text);
      order.emplace_back(file.name);
    }
    return lint::lint(sources, order).findings;
  };
  int judged = 0;
  for (const rules::Rule* rule : rules::all_rules()) {
    if (!judged_together(*rule)) continue;
    CAPTURE(rule->name);
    ++judged;
    const std::vector<text::Finding> findings = findings_of(rule->page.bad);
    CHECK_FALSE(findings.empty());
    for (const text::Finding& finding : findings) CHECK(finding.rule == rule->name);
    CHECK(findings_of(rule->page.good).empty());
  }
  CHECK(judged >= 2);
}

TEST_CASE("findings are sorted by position, then by rule") {
  const std::vector<text::Finding> findings = judge_spec(
      "[fra]\n"
      "a = { managers = 1 }\n"
      "b = { managers = 1 }\n");
  CHECK(rules_of(findings) == std::vector<std::string>{"manager-count-even", "manager-count-low", "two-sites-only",
                                                       "quorum-lost-with-domain", "quorum-lost-with-domain",
                                                       "quorum-lost-with-domain", "quorum-lost-with-domain"});
  CHECK(std::ranges::is_sorted(findings, {}, [](const text::Finding& f) { return f.where.line; }));
}

}  // namespace
}  // namespace planner::test::registry_test
