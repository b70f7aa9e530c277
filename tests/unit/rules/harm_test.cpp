// The report knows what lint knows: a finding that can harm a service changes the verdict or gives it a condition.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/rules/run_rules.hpp"
#include "tests/support/outcome.hpp"

namespace planner::test::harm_test {
namespace {

/// Returns what `report` guarantees for an example's files. A layout comes first, and a spec names its own compose
/// files.
nlohmann::json promises_for(const rules::Rule& rule, std::span<const text::SourceFile> files) {
  const cli::test::TemporaryFolder folder;
  const cli::test::WorkingFolder working(folder.path);
  std::vector<std::string> layouts, stacks;
  std::string specs;
  for (const text::SourceFile& file : files) {
    const std::string name(file.name);
    std::filesystem::create_directories((folder.path / name).parent_path());
    folder.write(name, std::string(file.text));
    if (name.ends_with(".toml")) specs += file.text;
    if (name.ends_with(".toml") || name.ends_with(".json")) layouts.push_back(name);
    if (name.ends_with(".yml")) stacks.push_back(name);
  }
  std::vector<std::string> arguments{"report", "--format", "json"};
  if (!layouts.empty()) arguments.push_back(layouts.front());
  for (const std::string& name : stacks)
    if (specs.find(name) == std::string::npos) arguments.push_back(name);
  const cli::test::Outcome outcome = cli::test::run(arguments);
  if (outcome.code == 2 && rule.refused) return {{"refused", true}};
  REQUIRE_MESSAGE(!outcome.out.empty(), rule.name, ": ", outcome.err);
  const bool lacks_services = nlohmann::json::parse(outcome.out)["application"]["verdict"]["node"] == "unknown";
  REQUIRE_MESSAGE((outcome.code == 0 || (outcome.code == 2 && lacks_services)), rule.name, ": ", outcome.err);
  const nlohmann::json application = nlohmann::json::parse(outcome.out)["application"];
  // Harm that the evaluator finds by itself may change just one part of an application that stops in any case.
  return {{"verdict", application["verdict"]},
          {"only_if", application["only_if"]},
          {"parts", rule.judged ? application["parts"] : nlohmann::json()}};
}

bool is_plain_promise(const nlohmann::json& promises) {
  if (promises.contains("refused") || !promises["only_if"].empty()) return false;
  return std::ranges::all_of(promises["verdict"],
                             [](const nlohmann::json& state) { return state == "works" || state == "recovers"; });
}

}  // namespace

TEST_CASE("every rule states whether its finding can harm a service") {
  for (const rules::Rule* rule : rules::all_rules()) {
    CAPTURE(rule->name);
    CHECK(rule->harm != model::Harm::unstated);
    if (rule->refused) CHECK(rule->harm == model::Harm::start);
    if (rule->judged || !rule->only_if.empty()) CHECK(rule->harm != model::Harm::none);
  }
}

TEST_CASE("the bad example of a rule with a harm gets no plain promise, and another answer than the good one") {
  for (const rules::Rule* rule : rules::all_rules()) {
    if (rule->harm == model::Harm::none) continue;
    const nlohmann::json bad = promises_for(*rule, rule->page.bad);
    INFO(rule->name, ": ", bad.dump());
    CHECK_FALSE(is_plain_promise(bad));
    CHECK(bad != promises_for(*rule, rule->page.good));
  }
}

}  // namespace planner::test::harm_test
