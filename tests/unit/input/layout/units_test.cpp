#include "planner/input/layout/units.hpp"

#include <doctest/doctest.h>

namespace planner::test::units_test {

TEST_CASE("durations are sums of numbers with a unit") {
  CHECK(layout::parse_spec_duration("200ms") == 0.2);
  CHECK(layout::parse_spec_duration("1h30m") == 5400);
  CHECK(layout::parse_spec_duration("1.5d") == 129'600);
  for (const char* text : {"", "1", "h", "1H", "1 h", "1h30", "1.h", "-1h", "1month"})
    CHECK_MESSAGE(!layout::parse_spec_duration(text), text);
}

TEST_CASE("sizes need a unit") {
  CHECK(layout::parse_spec_size("512MiB") == 512 * 1024 * 1024);
  CHECK(layout::parse_spec_size("1g") == 1024 * 1024 * 1024);
  for (const char* text : {"", "512", "MiB", "5 parrots"}) CHECK_MESSAGE(!layout::parse_spec_size(text), text);
}

}  // namespace planner::test::units_test
