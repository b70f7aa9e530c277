#include "planner/base/text/visible_text.hpp"

#include <doctest/doctest.h>

namespace planner::test::text_layout_test {

TEST_CASE("lines wrap at the width, only at blanks") {
  CHECK(text::wrap("one two three", 7) == std::vector<std::string>{"one two", "three"});
  CHECK(text::wrap("one two three", 80) == std::vector<std::string>{"one two three"});
  CHECK(text::wrap("a-name-that-is-longer x", 5) == std::vector<std::string>{"a-name-that-is-longer", "x"});
  CHECK(text::wrap("", 5) == std::vector<std::string>{""});
  CHECK(text::wrap("\xc3\xa9\xc3\xa9\xc3\xa9 \xc3\xa9", 5) ==
        std::vector<std::string>{"\xc3\xa9\xc3\xa9\xc3\xa9 \xc3\xa9"});
}

TEST_CASE("wide characters use two columns") {
  CHECK(text::width_of("\xe6\x9d\xb1\xe4\xba\xac") == 4);
  CHECK(text::wrap("\xe6\x9d\xb1 \xe4\xba\xac", 4) == std::vector<std::string>{"\xe6\x9d\xb1", "\xe4\xba\xac"});
}

}  // namespace planner::test::text_layout_test
