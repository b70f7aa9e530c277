// One run reports the mistakes that would otherwise hide behind another one.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "planner/input/layout/read_cluster.hpp"

namespace planner::test::one_round_test {
namespace {

std::vector<text::Finding> errors_after_zone(const std::string& rest) {
  return layout::read_cluster("[fra.a]\nmanagers = 3\n" + rest, "a.toml", {}).findings;
}

std::vector<std::string> lines_and_rules(const std::string& rest) {
  std::vector<std::string> all;
  for (const text::Finding& each : errors_after_zone(rest))
    all.push_back(std::to_string(each.where.line) + " " + each.rule);
  return all;
}

}  // namespace

TEST_CASE("the value of a misspelt key or section is checked too") {
  CHECK(lines_and_rules("[goal]\nsurvive = \"datacenter\"\n").size() == 2);
  CHECK(lines_and_rules("[goal]\nsurvive = \"zone\"\n") == std::vector<std::string>{"3 unknown-key"});
  CHECK(lines_and_rules("[goals]\nmax_manager = \"many\"\n") ==
        std::vector<std::string>{"4 unknown-key", "4 wrong-type"});
}

TEST_CASE("a misspelt section of services has only that error") {
  CHECK(errors_after_zone("[service.web]\nimage = \"nginx\"\nports = [\"80:80\"]\n").size() == 1);
}

TEST_CASE("a value without quotes hides no later mistake") {
  CHECK(lines_and_rules("[goals]\nsurvive = zone\nmax_manager = 5\n") ==
        std::vector<std::string>{"4 invalid-syntax", "5 unknown-key"});
}

TEST_CASE("a goal in place of a failure rate is not turned into a zone that never fails") {
  const std::vector<text::Finding> errors = errors_after_zone("[availability]\nzone = 1\n");
  REQUIRE(errors.size() == 1);
  CHECK(errors.front().help.find("{ p = 0 }") == std::string::npos);
  CHECK(errors.front().help.find("[goals]") != std::string::npos);
}

TEST_CASE("the environment of a service may have several lines") {
  CHECK(errors_after_zone("[services.web]\nimage = \"nginx\"\nenvironment = {\n  A = \"1\",  # why\n  B = \"2\"\n}\n")
            .empty());
}

}  // namespace planner::test::one_round_test
