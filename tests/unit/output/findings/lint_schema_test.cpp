#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <vector>

#include "planner/base/text/text_position.hpp"
#include "planner/output/findings/lint_formats.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::lint_schema_test {

using nlohmann::json;

TEST_CASE("lint as JSON: the schema has every member, and every required one is printed") {
  const json schema = json::parse(read_file(repository("schemas/lint.schema.json")));
  const json document = json::parse(findings::emit_lint_json(std::vector<text::Finding>(1)).text());
  const auto same_members = [](const json& object, const json& described) {
    for (const auto& member : object.items())
      CHECK_MESSAGE(described["properties"].contains(member.key()), member.key());
    for (const json& key : described["required"]) CHECK_MESSAGE(object.contains(key.get<std::string>()), key);
  };
  same_members(document, schema);
  same_members(document["findings"][0], schema["properties"]["findings"]["items"]);
  same_members(document["summary"], schema["properties"]["summary"]);
  json severities = json::array();
  for (text::Severity severity : {text::Severity::error, text::Severity::warning, text::Severity::info})
    severities.push_back(text::name_of(severity));
  CHECK(schema["properties"]["findings"]["items"]["properties"]["severity"]["enum"] == severities);
}

}  // namespace planner::test::lint_schema_test
