// These tests compare the availability of the application with brute force over all states and all placements.
#include <doctest/doctest.h>

#include "planner/analysis/availability/availability.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "tests/support/random_application.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/analysis/availability/small_application.hpp"

namespace planner::test::availability_oracle_test {
namespace {

TEST_CASE("the downtime is never less than the truth, equal to it with pinned tasks, and mostly within a tenth") {
  constexpr double kRounding = 1e-9;
  const int all = cases(500);
  int pinned = 0, others = 0, others_within_a_tenth = 0;
  for (int seed = 0; seed < all; ++seed) {
    const SmallApplication drawn = draw_small_application(static_cast<std::uint64_t>(seed));
    INFO(drawn.spec);
    const model::Cluster cluster = open_application(drawn.spec);
    const application::Application parts = failure::find_application(cluster, stackfile::make_stack(cluster));
    const double truth = minutes_by_force(drawn, {parts.restart_s, parts.restart_new_leader_s});
    const double found = availability::find_availability(cluster, parts).guaranteed_minutes();

    CHECK(found >= truth * (1 - kRounding));
    if (drawn.pinned) CHECK(found <= truth * (1 + 1e-6));
    ++(drawn.pinned ? pinned : others);
    if (!drawn.pinned && found <= 1.1 * truth) ++others_within_a_tenth;
  }
  MESSAGE(pinned, " pinned; within a tenth: ", others_within_a_tenth, " of the other ", others);
  CHECK(pinned > all / 5);
  CHECK(10 * others_within_a_tenth >= 9 * others);
}

}  // namespace
}  // namespace planner::test::availability_oracle_test
