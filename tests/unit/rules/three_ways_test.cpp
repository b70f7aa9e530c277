// A service gets the same findings however it is read: in its own file, through a spec, and in the printed stack. The
// inputs are the examples of the rules, as they are and with each value in turn as the default of a variable.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/rules/run_rules.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::three_ways_test {
namespace {

using Files = std::span<const text::SourceFile>;
using Verdict = std::multiset<text::Severity>;

constexpr std::string_view kSpec =
    "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\nc = { managers = 1, workers = 2 }\n"
    "[stack]\ncompose = \"stack.yml\"\n";

bool is_among(const rules::Rule& rule, std::initializer_list<std::string_view> names) {
  return std::ranges::find(names, rule.name) != names.end();
}

/// Returns true if the conversion corrects the rule's mistake, or drops the setting and says so. Such a mistake does
/// not reach the Swarm.
bool is_corrected(const rules::Rule& rule) {
  return is_among(rule, {"dollar-unescaped", "env-file-literal", "env-file-refused", "external-name-deprecated",
                         "mount-option-ignored", "network-refused", "port-misread", "proxy-labels-unread",
                         "restart-not-obeyed", "secret-name-fixed", "spread-ignored", "stack-key-ignored",
                         "stack-key-too-new", "target-twice", "word-read-two-ways"});
}

/// The conversion corrects no driver, file, or target or option of a mount for which the deploy may choose another.
bool is_left_to_deploy(std::string_view stack) {
  return std::ranges::any_of(std::array{"driver: \"${V", "file: \"${V", ":z}", ":/data}"},
                             [&](std::string_view part) { return stack.find(part) != std::string_view::npos; });
}

/// Returns true if other rules replace this one when a spec describes the nodes. They are service-unplaceable,
/// start-first-deadlock and the rules on the data quorums of a layout.
bool yields_to_layout(const rules::Rule& rule) {
  return is_among(rule,
                  {"data-quorum-on-one-node", "data-quorum-without-spare", "hostname-pinned", "start-first-blocked"});
}

/// The printed stack has the constraint on a role that this rule asks for.
bool is_met_by_role(const rules::Rule& rule) { return rule.name == "docker-socket-unpinned"; }

/// The rule is about the lack of quotes, and the default of a variable is always a text.
bool checks_spelling(const rules::Rule& rule) { return rule.name == "word-read-two-ways"; }

/// Returns the example's stack file, or null if there is none or the example has a spec, a dump or a second stack file.
const text::SourceFile* stack_file_of(Files example) {
  const auto is_input = [](const text::SourceFile& file) {
    return file.name.ends_with(".yml") || file.name.ends_with(".toml") || file.name.ends_with(".json");
  };
  const auto found = std::ranges::find_if(example, is_input);
  return std::ranges::count_if(example, is_input) == 1 && found->name.ends_with(".yml") ? &*found : nullptr;
}

void add_variants(const yaml::YamlValue& root, yaml::YamlValue& value, std::vector<std::string>& variants) {
  for (yaml::YamlField& entry : value.entries)
    if (entry.key != "version") add_variants(root, entry.value, variants);
  for (yaml::YamlValue& item : value.items) add_variants(root, item, variants);
  if (!value.is_scalar() || value.text.find_first_of("$}") != std::string::npos) return;
  yaml::YamlValue plain = std::exchange(value, yaml::new_text("${V:-" + value.text + "}"));
  variants.push_back(yaml::print_yaml(root));
  value = std::move(plain);
}

/// Returns one variant of the file for each of its values, in which that value is the default of a variable.
std::vector<std::string> with_each_default(std::string_view file) {
  std::vector<std::string> variants;
  if (std::optional<yaml::YamlValue> root = yaml::read_yaml(file, "stack.yml").root)
    add_variants(*root, *root, variants);
  return variants;
}

std::vector<text::Finding> lint_alone(const std::string& file, Files example) {
  model::InputFiles inputs = input_files_of(example);
  inputs.today = "2026-12-31";
  return lint::lint({{"stack.yml", file}}, {.order = {"stack.yml"}, .practice = true}, inputs).findings;
}

Verdict verdict_of(const std::vector<text::Finding>& findings, std::string_view rule) {
  Verdict verdict;
  for (const text::Finding& finding : only(findings, rule)) verdict.insert(finding.severity);
  return verdict;
}

/// `plain` is the verdict on the file without a variable. It holds where the conversion has to fill in the default.
/// Returns false if no stack is printed.
bool compare_three_ways(const rules::Rule& rule, const std::string& file, const Verdict& plain, Files example = {}) {
  CAPTURE(file);
  std::vector<text::SourceFile> files{{"stack.yml", file}};
  files.insert(files.end(), example.begin(), example.end());
  const pipeline::Assessed planned = pipeline::assess(kSpec, "cluster.toml", input_files_of(files));
  if (!planned.report) {  // The file asks for billions of replicas.
    CHECK(rules_of(planned.errors) == std::vector<std::string>{"too-large"});
    return false;
  }
  if (!planned.compose.empty()) {
    if (const Verdict refused = verdict_of(planned.compose, rule.name); !refused.empty()) CHECK(refused == plain);
    return false;
  }
  const std::string stack = deployment::emit_stack_yaml(*planned.report);
  CAPTURE(stack);
  const Verdict alone =
      stack.find("${V") == std::string::npos ? plain : verdict_of(lint_alone(file, example), rule.name);
  const Verdict expected = is_corrected(rule) && !is_left_to_deploy(stack) ? Verdict() : alone;
  // Only a layout shows that a service may leave its data behind.
  const bool becomes_certain = rule.name == "volume-left-behind" && !expected.empty();
  const Verdict on_layout = becomes_certain ? Verdict{text::Severity::error} : expected;
  if (!rules::is_practice(rule))  // A spec gets no advice on good practice.
    CHECK(verdict_of(planned.report->findings, rule.name) == (yields_to_layout(rule) ? Verdict() : on_layout));
  CHECK(verdict_of(lint_alone(stack, example), rule.name) == (is_met_by_role(rule) ? Verdict() : expected));
  return true;
}

TEST_CASE("the examples of every stack rule get the same findings alone, through a spec and as the printed stack") {
  int compared = 0;
  for (const rules::Rule* rule : rules::all_rules())
    for (const Files example : {rule->page.bad, rule->page.good}) {
      const text::SourceFile* file = stack_file_of(example);
      if (file == nullptr || rules::group_of(*rule).name == "comments") continue;  // No comment reaches the Swarm.
      CAPTURE(rule->name);
      const Verdict plain = verdict_of(lint_alone(std::string(file->text), example), rule->name);
      compared += compare_three_ways(*rule, std::string(file->text), plain, example) ? 1 : 0;
      if (plain.empty()) continue;
      for (const std::string& variant : with_each_default(file->text))
        compared += compare_three_ways(*rule, variant, plain, example) ? 1 : 0;
    }
  CHECK(compared > 100);
}

TEST_CASE("every stack rule evaluates the default of a variable like any other value") {
  for (const rules::Rule* rule : rules::all_rules()) {
    const text::SourceFile* file = stack_file_of(rule->page.bad);
    if (file == nullptr || rules::group_of(*rule).name == "comments" || checks_spelling(*rule)) continue;
    CAPTURE(rule->name);
    const std::size_t expected = only(lint_alone(std::string(file->text), rule->page.bad), rule->name).size();
    for (const std::string& variant : with_each_default(file->text)) {
      CAPTURE(variant);
      const std::vector<text::Finding> findings = lint_alone(variant, rule->page.bad);
      const std::size_t by_proxy = rule->on_defaults ? only(findings, "default-unusable").size() : 0;
      CHECK(only(findings, rule->name).size() + by_proxy >= expected);
    }
  }
}

TEST_CASE("a default that takes the managers' port is a warning in short and long forms, however it is read") {
  const rules::Rule& rule = *rules::find_rule("port-taken-from-host");
  for (const std::string port :
       {"\"${V:-2377}:80\"", "\"${V:-2377:80}\"", "\"${V:-2377}:${T}\"", "{target: 80, published: \"${V:-2377}\"}",
        "{target: 80, published: 2377, protocol: \"${V:-tcp}\"}"}) {
    const std::string file = "services:\n  web:\n    image: web:1\n    ports: [" + port + "]\n";
    CHECK(verdict_of(lint_alone(file, {}), rule.name) == Verdict{text::Severity::warning});
    CHECK(compare_three_ways(rule, file, {text::Severity::error}));
  }
}

TEST_CASE("a default that the engine would refuse does not keep the stack from being printed") {
  const std::string file =
      "services:\n  a: {image: a:1, ports: [\"${V:-80}:80\"]}\n  b: {image: b:1, ports: [\"80:80\"]}\n";
  CHECK(verdict_of(lint_alone(file, {}), "port-clash") == Verdict{text::Severity::warning});
  CHECK(compare_three_ways(*rules::find_rule("port-clash"), file, {text::Severity::error}));
}

}  // namespace
}  // namespace planner::test::three_ways_test
