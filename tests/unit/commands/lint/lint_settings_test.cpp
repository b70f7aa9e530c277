// [lint]: rules on and off by name, group and path, and their severity.
#include "planner/commands/lint/lint_settings.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace planner::test::lint_settings_test {
namespace {

using lint::RuleChoice;

/// The findings that are left, as "FILE RULE SEVERITY".
std::vector<std::string> left(const std::vector<RuleChoice>& choices,
                              const std::vector<std::pair<std::string, std::string>>& found) {
  std::vector<text::Finding> findings;
  for (const auto& [file, rule] : found)
    findings.push_back({.rule = rule, .severity = text::Severity::warning, .file = file});
  lint::apply_settings(choices, findings, [](const std::string& file) { return "/r/" + file; });
  std::vector<std::string> result;
  for (const text::Finding& finding : findings)
    result.push_back(finding.file + " " + finding.rule + " " + std::string(text::name_of(finding.severity)));
  return result;
}

using Lines = std::vector<std::string>;

TEST_CASE("the narrowest name decides, then the later choice") {
  const std::string a = "a.yml", on = "a.yml port-clash warning";
  const auto one = [&](const std::vector<RuleChoice>& choices) { return left(choices, {{a, "port-clash"}}); };
  CHECK(one({}) == Lines{on});
  CHECK(one({{.ignore = {"traffic"}}}).empty());
  CHECK(one({{.ignore = {"stackfile"}}}) == Lines{on});
  CHECK(one({{.select = {"port-clash"}, .ignore = {"traffic"}}}) == Lines{on});
  CHECK(one({{.select = {"traffic"}, .ignore = {"port-clash"}}}).empty());
  CHECK(one({{.select = {"traffic"}, .ignore = {"all"}}}) == Lines{on});
  CHECK(one({{.ignore = {"port-clash"}}, {.select = {"all"}}}) == Lines{on});
  CHECK(one({{.select = {"port-clash"}}, {.ignore = {"all"}}}).empty());
  CHECK(one({{.severity = {{"traffic", text::Severity::info}, {"port-clash", text::Severity::error}}}}) ==
        Lines{"a.yml port-clash error"});
}

TEST_CASE("advice is off unless somebody asks; errors of form are always on") {
  const std::vector<std::pair<std::string, std::string>> found{{"a.yml", "log-without-limit"},
                                                               {"a.yml", "invalid-syntax"}};
  CHECK(left({{.ignore = {"all"}}}, found) == Lines{"a.yml invalid-syntax warning"});
  CHECK(left({{.select = {"practice"}}}, found).size() == 2);
  CHECK_FALSE(lint::asks_for_practice(std::vector<RuleChoice>{{.select = {"stackfile"}}}));
  CHECK(lint::asks_for_practice(std::vector<RuleChoice>{{.select = {"log-without-limit"}}}));
  CHECK(lint::asks_for_practice(std::vector<RuleChoice>{{.select = {"all"}}}));
}

TEST_CASE("patterns begin in the folder of the settings") {
  const auto of = [&](const std::vector<std::string>& files) {
    return left({{.ignore = {"all"}, .files = files, .folder = "/r/"}},
                {{"old/a.yml", "port-clash"}, {"old/new.yml", "port-clash"}, {"b.yml", "port-clash"}});
  };
  const std::string a = "old/a.yml port-clash warning", n = "old/new.yml port-clash warning",
                    b = "b.yml port-clash warning";
  CHECK(of({"old/"}) == Lines{b});
  CHECK(of({"old/", "!new.yml"}) == Lines{n, b});
  CHECK(of({"/b.yml"}) == Lines{a, n});
  CHECK(of({"*.yml"}).empty());
  CHECK(left({{.ignore = {"all"}, .files = {"*"}, .folder = "/other/"}}, {{"b.yml", "port-clash"}}) == Lines{b});
}

TEST_CASE("[lint] is read, with the later tables for some files") {
  const lint::SettingsReading read = lint::read_lint_settings(
      "[lint]\nselect = [\"practice\"]\nignore = \"port-clash\"\nseverity = { dollar-unescaped = \"info\" }\n"
      "[[lint.paths]]\nfiles = [\"old/\"]\nignore = [\"all\"]\n",
      "swarmplan.toml");
  CHECK(read.findings.empty());
  REQUIRE(read.choices.size() == 2);
  CHECK(read.choices[0].select == Lines{"practice"});
  CHECK(read.choices[0].ignore == Lines{"port-clash"});
  CHECK(read.choices[0].severity.size() == 1);
  CHECK(read.choices[1].files == Lines{"old/"});
}

TEST_CASE("a table for no file is an error") {
  const lint::SettingsReading read =
      lint::read_lint_settings("[[lint.paths]]\nfiles = []\nignore = [\"all\"]\n", "swarmplan.toml");
  REQUIRE(read.findings.size() == 1);
  CHECK(read.findings[0].where.line == 1);
}

TEST_CASE("wrong names and words are errors with a position") {
  const auto message = [](const std::string& lines) {
    const lint::SettingsReading read = lint::read_lint_settings("[lint]\n" + lines, "swarmplan.toml");
    REQUIRE(read.findings.size() == 1);
    CHECK(read.findings[0].where.line == 2);
    return read.findings[0].message;
  };
  CHECK(message("ignore = [\"port-clahs\"]\n") == "there is no rule or group port-clahs; did you mean port-clash?");
  CHECK(message("ignore = [\"invalid-syntax\"]\n").find("error of form") != std::string::npos);
  CHECK(message("severity = { port-clash = \"fatal\" }\n") == "lint.severity: \"fatal\" is not a severity");
  CHECK(message("slect = []\n").find("did you mean select?") != std::string::npos);
}

}  // namespace
}  // namespace planner::test::lint_settings_test
