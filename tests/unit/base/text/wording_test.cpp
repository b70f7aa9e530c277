#include "planner/base/text/wording.hpp"

#include <doctest/doctest.h>

namespace planner::test::wording_test {

TEST_CASE("counts and lists are correct English") {
  CHECK(text::counted(1, "manager") == "1 manager");
  CHECK(text::counted(0, "manager") == "0 managers");
  CHECK(text::number_word(10) == "ten");
  CHECK(text::number_word(11) == "11");
  CHECK(text::number_word(-1) == "-1");
  CHECK(text::upper("zone az-1 \xc3\xa9") == "ZONE AZ-1 \xc3\xa9");
  CHECK(text::join({}, " or ").empty());
  CHECK(text::join({"a"}, " or ") == "a");
  CHECK(text::join({"a", "b"}, " or ") == "a or b");
  CHECK(text::join({"a", "b", "c"}, " or ") == "a, b or c");
  CHECK(text::folded({"a", "b"}, 2) == "a, b");
  CHECK(text::folded({"a", "b", "c", "d"}, 2) == "a, b and 2 more");
  CHECK(text::range(7, 7) == "7");
  CHECK(text::range(10, 11) == "10 or 11");
  CHECK(text::range(6, 9) == "6 to 9");
}

TEST_CASE("times are in the unit that a reader would choose") {
  CHECK(text::minutes(0.5) == "30 s");
  CHECK(text::minutes(1) == "1 min");
  CHECK(text::minutes(90) == "90 min");
  CHECK(text::minutes(100) == "1.7 h");
  CHECK(text::minutes(47 * 60) == "47.0 h");
  CHECK(text::minutes(48 * 60) == "2 days");
}

}  // namespace planner::test::wording_test
