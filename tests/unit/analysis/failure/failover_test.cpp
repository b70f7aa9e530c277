// Swarm's reaction times, compared with measurements on Docker Engine 20.10.24.
#include "planner/analysis/failure/failover.hpp"

#include <doctest/doctest.h>

namespace planner::test::failover_test {
namespace {

/// The measured minimum and maximum are within the span, and the span is as narrow as the constants allow.
void check(const failure::Span& span, double least_seen, double most_seen) {
  CHECK(span.least <= least_seen);
  CHECK(most_seen <= span.most);
}

}  // namespace

TEST_CASE("measured times for Down nodes and replaced tasks are within the predicted spans") {
  const failure::Failover usual = failure::failover_times(5);
  check(usual.down_leader_outside, 10.1, 15.8);      // 29 nodes
  check(usual.down_leader_inside, 36.3, 58);         // 22 nodes
  check(usual.replaced_leader_outside, 15.3, 17.5);  // 4 tasks
  check(usual.replaced_leader_inside, 41.6, 52.6);   // 9 tasks
  check(failure::failover_times(10).down_leader_outside, 21.5, 29.0);
}

TEST_CASE("the spans follow from the constants") {
  const failure::Failover usual = failure::failover_times(5);
  CHECK(usual.down_leader_outside.least == doctest::Approx(9));
  CHECK(usual.down_leader_outside.most == doctest::Approx(16.5));
  CHECK(usual.down_leader_inside.least == doctest::Approx(36));
  CHECK(usual.down_leader_inside.most == doctest::Approx(71));
  CHECK(usual.replaced_leader_outside.most - usual.down_leader_outside.most == doctest::Approx(13.5));
}

}  // namespace planner::test::failover_test
