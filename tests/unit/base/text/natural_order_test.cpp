#include "planner/base/text/natural_order.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

namespace planner::test::natural_order_test {

TEST_CASE("numbers in names count as numbers") {
  // The order of natsort, which octoDNS asks for.
  const std::vector<std::string> sorted{"",     "1",   "2",   "10",  "10a", "*", "a",      "a1",     "a2",     "a2b",
                                        "a2b1", "a10", "a-1", "api", "api", "b", "pool-1", "pool-2", "pool-10"};
  std::vector<std::string> names(sorted.rbegin(), sorted.rend());
  std::ranges::sort(names, text::natural_less);
  CHECK(names == sorted);
  CHECK_FALSE(text::natural_less("a", "a"));
  CHECK(text::natural_less("a01", "a1") != text::natural_less("a1", "a01"));
}

}  // namespace planner::test::natural_order_test
