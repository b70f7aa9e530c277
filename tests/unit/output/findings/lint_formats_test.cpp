// Each format keeps its rules, whatever the names in a file are.
#include "planner/output/findings/lint_formats.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/commands/lint/findings.hpp"
#include "planner/rules/explain/form_errors.hpp"
#include "planner/rules/rule.hpp"
#include "tests/support/hostile_strings.hpp"

namespace planner::test::lint_formats_test {
namespace {

using nlohmann::json;

text::Finding finding(std::string message, std::string file = "a b/stack.yml") {
  return {"image-missing", text::Severity::error, std::move(message), std::move(file), {3, 5, 4},
          "web",           "write image:"};
}

std::string printed(std::string_view format, const std::vector<text::Finding>& findings) {
  return lint::findings_for(format, findings, {}, "1.2.3");
}

}  // namespace

TEST_CASE("SARIF: rules, positions, relative paths, and fingerprints that differ") {
  const json log = json::parse(printed("sarif", {finding("one"), finding("two"), finding("three", "/tmp/x.yml")}));
  CHECK(log["version"] == "2.1.0");
  const json& run = log["runs"][0];
  CHECK(run["tool"]["driver"]["version"] == "1.2.3");
  REQUIRE(run["tool"]["driver"]["rules"].size() == 1);
  CHECK(run["tool"]["driver"]["rules"][0]["id"] == "image-missing");
  CHECK(run["tool"]["driver"]["rules"][0]["defaultConfiguration"]["level"] == "error");
  REQUIRE(run["results"].size() == 3);
  const json& first = run["results"][0];
  CHECK(first["ruleIndex"] == 0);
  CHECK(first["message"]["text"] == "one. Fix: write image:");
  const json& place = first["locations"][0]["physicalLocation"];
  CHECK(place["artifactLocation"]["uri"] == "a%20b/stack.yml");
  CHECK(place["region"] == json{{"startLine", 3}, {"startColumn", 5}, {"endColumn", 9}});
  CHECK(run["results"][2]["locations"][0]["physicalLocation"]["artifactLocation"]["uri"] == "file:///tmp/x.yml");
  CHECK(first["partialFingerprints"] != run["results"][1]["partialFingerprints"]);
}

TEST_CASE("SARIF: braces are doubled, and errors of form have all that GitHub requires") {
  text::Finding broken = finding("a = { b = ${C} }");
  broken.rule = "invalid-syntax";
  const json run = json::parse(printed("sarif", {broken}))["runs"][0];
  CHECK(run["results"][0]["message"]["text"] == "a = {{ b = ${{C}} }}. Fix: write image:");
  for (const char* key : {"shortDescription", "fullDescription", "help"})
    CHECK_FALSE(run["tool"]["driver"]["rules"][0].at(key).at("text").get<std::string>().empty());
}

TEST_CASE("SARIF: no description has more than the 1,024 characters that GitHub allows") {
  std::vector<text::Finding> findings;
  for (const rules::Rule* rule : rules::all_rules()) findings.emplace_back(finding("one")).rule = rule->name;
  for (const rules::FormError& error : rules::form_errors()) findings.emplace_back(finding("one")).rule = error.name;
  const json described = json::parse(printed("sarif", findings))["runs"][0]["tool"]["driver"]["rules"];
  REQUIRE(described.size() == findings.size());
  for (const json& rule : described)
    for (const char* key : {"shortDescription", "fullDescription"})
      CHECK_MESSAGE(rule.at(key).at("text").get<std::string>().size() <= 1024, rule.at("id").dump());
}

TEST_CASE("JUnit: two findings of one rule at one place have different names") {
  const std::string junit = printed("junit", {finding("one"), finding("two")});
  CHECK(junit.find("name=\"3:5: image-missing\"") != std::string::npos);
  CHECK(junit.find("name=\"3:5: image-missing (2)\"") != std::string::npos);
}

TEST_CASE("GitLab: all members that it needs, and a fingerprint for each finding") {
  const json list = json::parse(printed("gitlab", {finding("one", "./a/stack.yml"), finding("two", "./a/stack.yml")}));
  REQUIRE(list.size() == 2);
  CHECK(list[0]["check_name"] == "image-missing");
  CHECK(list[0]["severity"] == "critical");
  CHECK(list[0]["location"] == json{{"path", "a/stack.yml"}, {"lines", {{"begin", 3}}}});
  CHECK(list[0]["fingerprint"] != list[1]["fingerprint"]);
  CHECK(printed("gitlab", {}) == "[]\n");
}

TEST_CASE("GitHub: one command a finding, whatever the text holds") {
  CHECK(printed("github", {finding("50% of\n::error::x", "a,b:c.yml")}) ==
        "::error file=a%2Cb%3Ac.yml,line=3,col=5,title=image-missing::50%25 of%0A::error::x. Fix: write image:\n");
  CHECK(lint::left_out_by("github", std::vector<text::Finding>(10)).empty());
  CHECK(lint::left_out_by("github", std::vector<text::Finding>(11)) ==
        "GitHub shows 10 findings of severity error, and there are 11");
  std::vector<text::Finding> mixed(12);
  for (std::size_t i = 0; i < 6; ++i) mixed[i].severity = text::Severity::warning;
  CHECK(lint::left_out_by("github", mixed).empty());
  CHECK(lint::left_out_by("json", std::vector<text::Finding>(9999)).empty());
}

TEST_CASE("checkstyle, JUnit and Markdown") {
  CHECK(printed("checkstyle", {finding("a < b")}) ==
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<checkstyle version=\"4.3\">\n  <file name=\"a b/stack.yml\">\n"
        "    <error line=\"3\" column=\"5\" severity=\"error\" message=\"a &lt; b. Fix: write image:\" "
        "source=\"swarmplan.image-missing\"/>\n  </file>\n</checkstyle>\n");
  text::Finding hint = finding("a hint");
  hint.severity = text::Severity::info;
  const std::string junit = printed("junit", {finding("wrong"), hint});
  CHECK(junit.find("tests=\"2\" failures=\"1\"") != std::string::npos);
  CHECK(printed("junit", {}).find("tests=\"1\" failures=\"0\"") != std::string::npos);
  CHECK(printed("markdown", {finding("wrong")})
            .find("| error | a b/stack.yml:3 | wrong (image-missing) | write image: |") != std::string::npos);
}

TEST_CASE("hostile names stay inside their place in every format") {
  for (const std::string& name : hostile_strings()) {
    CAPTURE(name);
    const std::vector<text::Finding> findings{finding(name, name)};
    CHECK(json::parse(printed("sarif", findings))["runs"][0]["results"].size() == 1);
    CHECK(json::parse(printed("gitlab", findings)).size() == 1);
    const std::string github = printed("github", findings);
    CHECK(std::ranges::count(github, '\n') == 1);
    const std::string markdown = printed("markdown", findings);
    CHECK(std::ranges::count(markdown, '\n') == 5);
    for (const char* format : {"checkstyle", "junit"}) {
      const std::string xml = printed(format, findings);
      CHECK(std::ranges::count(xml, '<') == 6);
    }
  }
}

}  // namespace planner::test::lint_formats_test
