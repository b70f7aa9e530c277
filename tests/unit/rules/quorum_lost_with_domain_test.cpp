// Severity by level and goals, no finding if a goal reports the loss, and the position of the finding.
#include <doctest/doctest.h>

#include "tests/support/layout.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::quorum_lost_with_domain_test {
namespace {

constexpr std::string_view rule = "quorum-lost-with-domain";

std::vector<std::pair<std::string, text::Severity>> reported(const std::vector<text::Finding>& findings) {
  std::vector<std::pair<std::string, text::Severity>> result;
  for (const text::Finding& finding : only(findings, rule)) result.emplace_back(finding.place, finding.severity);
  return result;
}

using Reported = std::vector<std::pair<std::string, text::Severity>>;

// us has 3 of 5 managers, all in one region, two of them in one rack.
constexpr std::string_view nested = R"(
[us.west.az-1.racks.r1]
managers = 3
[us.west.az-1.racks.r2]
workers = 1
[eu.north.a]
managers = 1
[eu.south.a]
managers = 1
)";

TEST_CASE("losing either continent stops the documents' layout: two warnings") {
  CHECK(reported(judge(documents_layout())) ==
        Reported{{"us", text::Severity::warning}, {"eu", text::Severity::warning}});
}

TEST_CASE("a group and a region give a warning, a zone and a rack an error") {
  CHECK(reported(judge_spec(nested)) == Reported{{"us", text::Severity::warning},
                                                 {"us.west", text::Severity::warning},
                                                 {"us.west.az-1", text::Severity::error},
                                                 {"us.west.az-1.r1", text::Severity::error}});
}

TEST_CASE("with a stated survive, every level that it omits gives a warning") {
  const std::string stated = "[goals]\nsurvive = { node = 1 }\n" + std::string(nested);
  for (const auto& each : reported(judge_spec(stated))) {
    CAPTURE(each.first);
    CHECK(each.second == text::Severity::warning);
  }
  CHECK(reported(judge_spec(stated)).size() == 4);
}

TEST_CASE("a level with a missed goal is not reported again, the others are") {
  const std::vector<text::Finding> findings = judge_spec("[goals]\nsurvive = { zone = 1 }\n" + std::string(nested));
  CHECK(reported(findings) == Reported{{"us", text::Severity::warning},
                                       {"us.west", text::Severity::warning},
                                       {"us.west.az-1.r1", text::Severity::warning}});
  CHECK(only(findings, "survival-goal-missed").size() == 1);
}

TEST_CASE("a joint goal does not count as a stated survive and silences nothing") {
  const std::vector<text::Finding> findings =
      judge_spec("[goals]\nsurvive_together = [ { zone = 1, node = 1 } ]\n" + std::string(nested));
  CHECK(reported(findings) == Reported{{"us", text::Severity::warning},
                                       {"us.west", text::Severity::warning},
                                       {"us.west.az-1", text::Severity::error},
                                       {"us.west.az-1.r1", text::Severity::error}});
  CHECK(only(findings, "survival-goal-missed").size() == 1);
}

TEST_CASE("with two managers, each node gives an error") {
  CHECK(reported(judge_spec("[fra]\na = { managers = 2 }\n")) ==
        Reported{{"fra-a-manager-1", text::Severity::error}, {"fra-a-manager-2", text::Severity::error}});
  CHECK(reported(judge_spec("[goals]\nsurvive = { zone = 1 }\n[fra]\na = { managers = 2 }\n")) ==
        Reported{{"fra-a-manager-1", text::Severity::warning}, {"fra-a-manager-2", text::Severity::warning}});
  CHECK(reported(judge_spec("[goals]\nsurvive = { node = 1 }\n[fra]\na = { managers = 2 }\n")).empty());
  CHECK(reported(judge_spec("[fra]\na = { managers = 3 }\n")).empty());
  CHECK(reported(judge_spec("[fra]\na = { managers = 1 }\n")).empty());
}

TEST_CASE("a node is reported at its own line or at its pool's") {
  const std::vector<text::Finding> findings = only(judge_spec("[fra.a]\n"
                                                              "managers = 1\n"
                                                              "nodes = [\n"
                                                              "  { hostname = \"m\", role = \"manager\" },\n"
                                                              "]\n"),
                                                   rule);
  REQUIRE(findings.size() == 2);
  CHECK(findings[0].where.line == 2);
  CHECK(findings[1].place == "m");
  CHECK(findings[1].where.line == 4);
}

TEST_CASE("a declared domain gives a warning at its entry") {
  const std::vector<text::Finding> findings = judge_spec(
      "[fra]\na = { managers = 1 }\nb = { managers = 1 }\nc = { managers = 1 }\n"
      "[domains.provider]\n"
      "small = [\"fra.c\"]\n"
      "large = [\"fra.a\", \"fra.b\"]\n");
  CHECK(reported(findings) == Reported{{"provider.large", text::Severity::warning}});
  CHECK(only(findings, rule).front().where.line == 7);
  CHECK(only(findings, rule).front().message.find("leaves 1 of 3 managers, 2 are needed") != std::string::npos);
}

TEST_CASE("a domain with all managers or none is not reported") {
  CHECK(judge_spec("[fra]\na = { managers = 3 }\n").empty());
  CHECK(reported(judge_spec("[fra]\na = { managers = 3, workers = 1 }\nb = { workers = 1 }\n")).empty());
}

TEST_CASE("Docker's own table is safe in every zone") {
  const std::vector<std::vector<int>> table{{1, 1, 1}, {2, 2, 1}, {3, 2, 2}, {3, 3, 3}};
  for (const std::vector<int>& managers : table) {
    CAPTURE(managers[0]);
    const model::Cluster cluster =
        layout({{"fra.a", managers[0], 0, 1}, {"fra.b", managers[1], 0, 1}, {"fra.c", managers[2], 0, 1}});
    CHECK(reported(judge(cluster)).empty());
  }
}

TEST_CASE("the help names the necessary changes, with numbers") {
  const std::vector<text::Finding> two = only(judge(documents_layout()), rule);
  REQUIRE(two.size() == 2);
  CHECK(two[0].help.find("run 7 managers: 3 in \"eu\", 3 in \"us\" and 1 at a new site") != std::string::npos);
  CHECK(two[0].help.find("the Swarm then survives the loss of \"us\" or \"eu\"") != std::string::npos);
  const std::vector<text::Finding> three = only(judge(layout({{"fra.a", 3}, {"fra.b", 1}, {"fra.c", 1}})), rule);
  REQUIRE(three.size() == 1);
  CHECK(three[0].help.find("move one manager from fra.a to fra.b") != std::string::npos);
}

}  // namespace
}  // namespace planner::test::quorum_lost_with_domain_test
