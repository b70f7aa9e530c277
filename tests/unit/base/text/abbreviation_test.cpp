#include "planner/base/text/nearest.hpp"

#include <doctest/doctest.h>

#include <array>

namespace planner::test::abbreviation_test {

using planner::text::meant_word;

TEST_CASE("a word that is shortened or misspelt") {
  constexpr std::array<std::string_view, 4> severities{"error", "warning", "info", "never"};
  CHECK(meant_word("warn", severities) == "warning");
  CHECK(meant_word("Warnings", severities) == "warning");
  CHECK(meant_word("eror", severities) == "error");
  CHECK(meant_word("none", severities).empty());
  CHECK(meant_word("", severities).empty());
  constexpr std::array<std::string_view, 3> formats{"text", "json", "markdown"};
  CHECK(meant_word("md", formats) == "markdown");
  CHECK(meant_word("txt", formats) == "text");
  CHECK(meant_word("m", formats) == "markdown");
  CHECK(meant_word("yaml", formats).empty());
  constexpr std::array<std::string_view, 3> options{"--fail", "--fail-on", "--format"};
  CHECK(meant_word("--fial", options) == "--fail");
  CHECK(meant_word("--form", options) == "--format");
  CHECK(meant_word("--failon", options) == "--fail-on");
}

}  // namespace planner::test::abbreviation_test
