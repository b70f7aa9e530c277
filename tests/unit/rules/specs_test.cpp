// All findings on complete, realistic specs, in order.
#include <doctest/doctest.h>

#include "tests/support/repository.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::specs_test {
namespace {

/// "LINE SEVERITY RULE PLACE"
std::vector<std::string> reported(const std::string& path) {
  const std::string text = read_file(repository(path));
  REQUIRE_FALSE(text.empty());
  std::vector<std::string> lines;
  for (const text::Finding& finding : judge_spec(text))
    lines.push_back(std::to_string(finding.where.line) + " " + std::string(text::name_of(finding.severity)) + " " +
                    finding.rule + (finding.place.empty() ? "" : " " + finding.place));
  return lines;
}

using Lines = std::vector<std::string>;

TEST_CASE("the documents' two layouts") {
  CHECK(reported("examples/documents/centralized.toml") ==
        Lines{"1 warning manager-count-even", "1 warning manager-count-high", "1 info two-sites-only",
              "1 warning quorum-lost-with-domain us", "1 info healthy-nodes-marked-down us.west",
              "9 warning quorum-lost-with-domain eu"});
  CHECK(reported("examples/documents/decentralized.toml").empty());
}

TEST_CASE("six realistic specs") {
  const std::string corpus = "tests/data/specs/";
  // An allow comment on its header silences the finding on zone pve1.
  CHECK(reported(corpus + "1-homelab.toml") == Lines{"1 info two-sites-only"});
  // One manager in each zone: losing a zone and a node outside it leaves 1 of 3. No service states its resources.
  CHECK(reported(corpus + "2-aws.toml") == Lines{"7 error survival-goal-missed", "8 error capacity-goal-missed",
                                                 "29 warning application-lost-with-domain api",
                                                 "30 info registry-login-missing api"});
  // Hetzner has 3 of 5 managers.
  CHECK(reported(corpus + "3-hetzner-ovh.toml") ==
        Lines{"5 error impossible-goal", "5 error survival-goal-missed provider.hetzner",
              "7 info healthy-nodes-marked-down eu.fsn1", "11 info region-single-zone eu.nbg1",
              "14 info region-single-zone eu.gra"});
  // hall-a has 2 of 3; `survive` omits zones, so it is a warning.
  CHECK(reported(corpus + "4-onprem.toml") ==
        Lines{"1 info two-sites-only", "11 warning quorum-lost-with-domain dc1.hall-a",
              "11 info workers-mostly-in-one-zone dc1.hall-a", "30 warning application-lost-with-domain render",
              "35 warning spread-nested-on-old-engine api"});
  CHECK(reported(corpus + "5-appwrite.toml") ==
        Lines{"1 warning manager-count-even", "1 warning manager-count-high", "1 info two-sites-only",
              "4 warning quorum-lost-with-domain us", "4 info healthy-nodes-marked-down us.west",
              "4 warning region-without-location us.west", "12 warning quorum-lost-with-domain eu",
              "21 error missing-file"});  // not in the corpus
  // Twenty edges change nothing: they are neither sites nor regions with managers.
  CHECK(reported(corpus + "6-edge.toml") ==
        Lines{"32 info healthy-nodes-marked-down eu", "40 info region-single-zone ap.sin"});
}

}  // namespace
}  // namespace planner::test::specs_test
