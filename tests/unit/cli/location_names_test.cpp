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
  const std::regex pronoun("\\b(of|losing|without|in|if|either|between) us[ ,:;]", std::regex::icase);
  for (const char* goals : {"", "[goals]\nsurvive = { group = 1 }\n"})
    for (const std::vector<std::string>& command :
         {std::vector<std::string>{"report", "-"}, {"report", "-", "--details"}, {"lint", "-"}, {"suggest", "-"}}) {
      const std::string words = in_one_line(run(command, std::string(goals) + kTwoGroups));
      CAPTURE(words);
      CHECK(words.find("\"us\"") != std::string::npos);
      CHECK(!std::regex_search(words, pronoun));
    }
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
