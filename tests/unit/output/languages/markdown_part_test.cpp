#include "planner/output/languages/markdown_part.hpp"

#include <doctest/doctest.h>

#include <string>
#include <type_traits>

namespace planner::test::markdown_part_test {
namespace {

using Removal = MarkdownPart<Placeholder<"node">, Placeholder<"number">>;
constexpr Removal kRemoval{"{number}. Remove {node}"};

template <class... Values>
concept FillsRemoval = requires(Values... values) {
  fill_in(kRemoval, values...);
};

}  // namespace

TEST_CASE("a part of a template does not compile without a value for each placeholder") {
  using Number = decltype("number"_is(1));
  CHECK(FillsRemoval<Number, decltype("node"_is("a"))>);
  CHECK_FALSE(FillsRemoval<Number>);
  CHECK_FALSE(FillsRemoval<Number, decltype("host"_is("a"))>);
  CHECK_FALSE(std::is_convertible_v<Removal, Markdown>);
}

TEST_CASE("a value in a template is quoted once, for the language of the result") {
  const auto number = "number"_is(2);
  CHECK(fill_in(kRemoval, number, "node"_is("*a* {number}")).text() == "2. Remove \\*a\\* \\{number\\}");
  CHECK(fill_in(kRemoval, number, "node"_is(markdown_code("a_b"))).text() == "2. Remove `a_b`");
  CHECK(fill_in<Shell>(kRemoval, number, "node"_is("a; b")).text() == "2. Remove 'a; b'");
}

}  // namespace planner::test::markdown_part_test
