// The name of a location must not read as a word, and a verdict uses the names of the spec.
#include <doctest/doctest.h>

#include <regex>

#include "tests/support/outcome.hpp"

namespace cli::test::location_names_test {
namespace {

constexpr const char* kTwoGroups = R"(
[us.west]
a = { managers = 2, workers = 2 }
[eu.north]
a = { managers = 2, workers = 2 }
)";

std::string in_one_line(const Outcome& outcome) {
  return std::regex_replace(outcome.out + outcome.err, std::regex("\\s+"), " ");
}

}  // namespace

TEST_CASE("the group us does not read as a pronoun") {
  const std::regex pronoun("\\b(of|losing|without|in|if|while|either|between) us[ ,:;]", std::regex::icase);
  for (const char* goals : {"", "[goals]\nsurvive = { group = 1 }\n"})
    for (const std::vector<std::string>& command :
         {std::vector<std::string>{"report", "-"}, {"report", "-", "--details"}, {"lint", "-"}, {"suggest", "-"}}) {
      const std::string words = in_one_line(run(command, std::string(goals) + kTwoGroups));
      CAPTURE(words);
      CHECK(words.find("\"us\"") != std::string::npos);
      CHECK(!std::regex_search(words, pronoun));
    }
}

TEST_CASE("nor does it in a missed goal or a simulation") {
  const std::string spec = R"(goals.capacity = { group = 1 }
defaults.workers = { cpus = 4 }
services.web = { image = "x:1", replicas = 3, reserve = { cpus = 3 } }
[us.west]
a = { managers = 1, workers = 2 }
b = { managers = 1 }
[eu.north]
a = { managers = 1, workers = 2 }
)";
  CHECK(in_one_line(run({"report", "-"}, spec)).find(R"(Without "us")") != std::string::npos);
  CHECK(in_one_line(run({"simulate", "-", "--fail", "us"}, spec)).find(R"("us" fails)") != std::string::npos);
}

TEST_CASE("a verdict that names the groups also covers a region outside them") {
  const std::string spec = std::string(kTwoGroups) + "[tokyo]\na = { managers = 1, workers = 2 }\n";
  const std::string words = in_one_line(run({"report", "-"}, spec));
  CHECK_MESSAGE(words.find(R"(LOSS OF "us" OR "eu", OR OF ANY ONE REGION.)") != std::string::npos, words);
}

TEST_CASE("simulate --max names the zone that may stop at the risk of a goal") {
  const std::string spec = "survive = { node = 1 }\n[fra]\na = { managers = 2 }\nb = { managers = 1 }\n";
  const std::string words = in_one_line(run({"simulate", "-", "--max", "zone"}, spec));
  CHECK_MESSAGE(words.find("you may stop fra.b (1 zone with managers). Another choice") != std::string::npos, words);
}

TEST_CASE("a verdict does not name a group of edges, whose loss it has not judged") {
  const std::string words = in_one_line(run({"report", repository("examples/balanced.toml")}));
  CHECK(words.find(R"(Result: survives the loss of "eu" or "us".)") != std::string::npos);
}

TEST_CASE("a verdict names a few groups, because the spec does not have that word") {
  const std::string spec = std::string(kTwoGroups) + "[asia.east]\na = { managers = 1, workers = 2 }\n";
  const std::string words = in_one_line(run({"report", "-"}, spec));
  CAPTURE(words);
  CHECK(words.find(R"(THE SWARM SURVIVES THE LOSS OF "us", "eu" OR asia.)") != std::string::npos);
  CHECK(words.find(R"(Result: the managers survive the loss of "us", "eu" or asia)") != std::string::npos);
}

}  // namespace cli::test::location_names_test
