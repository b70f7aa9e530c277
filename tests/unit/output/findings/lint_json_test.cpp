#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/output/findings/lint_formats.hpp"

namespace planner::test::lint_json_test {
namespace {

TEST_CASE("a terminal shows hidden characters of JSON, and JSON reads them as the same") {
  const std::string hostile =
      "a\x7F\xC2\x9B"
      "2J\xE2\x80\xAE\xEF\xBB\xBF\xF3\xA0\x80\x81 \xC3\xBC \xE6\x97\xA5 \xF0\x9F\x9A\xA2";
  const std::string json = findings::emit_lint_json(
      std::vector<text::Finding>{{"rule", text::Severity::info, hostile, hostile, {1, 1, 1}, "", ""}});
  CHECK(nlohmann::json::parse(json)["findings"][0]["message"] == hostile);
  CHECK(json.find("a\\u007f\\u009b2J\\u202e\\ufeff\\udb40\\udc01 \xC3\xBC \xE6\x97\xA5 \xF0\x9F\x9A\xA2") !=
        std::string::npos);
}

TEST_CASE("the documented format, key by key") {
  const std::vector<text::Finding> findings{
      {"manager-count-even", text::Severity::warning, "12 managers", "a.toml", {2, 1, 3}, "us.west", "one more"},
      {"two-sites-only", text::Severity::info, "two", "a.toml", {3, 4, 1}, "", ""}};
  CHECK(nlohmann::ordered_json::parse(findings::emit_lint_json(findings).text()).dump() ==
        R"({"findings":[{"rule":"manager-count-even","severity":"warning","message":"12 managers","file":"a.toml",)"
        R"("line":2,"column":1,"place":"us.west","help":"one more"},{"rule":"two-sites-only","severity":"info",)"
        R"("message":"two","file":"a.toml","line":3,"column":4,"place":"","help":""}],)"
        R"("summary":{"error":0,"warning":1,"info":1,"allowed":0}})");
}

TEST_CASE("no findings give an empty list, and invalid UTF-8 is accepted") {
  CHECK(nlohmann::json::parse(findings::emit_lint_json({}).text()) ==
        nlohmann::json::parse(R"({"findings":[],"summary":{"error":0,"warning":0,"info":0,"allowed":0}})"));
  const std::vector<text::Finding> hostile{{"x", text::Severity::error, "a\xFF\"\n", "\xC3", {1, 1, 1}, "", ""}};
  const nlohmann::json read = nlohmann::json::parse(findings::emit_lint_json(hostile).text());
  CHECK(read["findings"][0]["message"] == "a\xEF\xBF\xBD\"\n");
  CHECK(read["summary"]["error"] == 1);
}

}  // namespace
}  // namespace planner::test::lint_json_test
