// The distance between the zones of a rehearsal.
#include "planner/commands/drills/zone_distances.hpp"

#include <doctest/doctest.h>

#include "planner/commands/pipeline/rehearse.hpp"

namespace planner::test::zone_distances_test {
namespace {

const std::string three = R"([fra]
a = { managers = 1 }
[iad]
a = { managers = 1 }
[sgp]
a = { managers = 1 }
)";

pipeline::PlannedRehearsal planned(const std::string& text) {
  pipeline::RehearsalQuestion question;
  question.distance = true;
  return pipeline::plan_rehearsal(text, "three.toml", question);
}

std::optional<double> quickest_ms(const drills::RehearsalPlan& plan, int leader, int asked) {
  return drills::quickest_change_ms(plan, drills::EngineIndex(leader), drills::EngineIndex(asked));
}

}  // namespace

TEST_CASE("zones are as far from each other as the spec says") {
  const auto far = planned(three + "[latency]\nfra = { iad = 100, sgp = 200 }\niad = { sgp = 150 }\n");
  REQUIRE(far.plan.distances);
  CHECK(far.plan.distances->ms == std::vector<std::vector<double>>{{0, 100, 200}, {100, 0, 150}, {200, 150, 0}});
  CHECK_FALSE(far.plan.distances->estimated);
  CHECK(far.plan.distances->sources == std::vector<std::string>{"latency"});
  const auto linked = planned(three + "[[links]]\nfrom = 'fra'\nto = ['iad', 'sgp']\nrtt_ms = 90\n");
  CHECK(linked.plan.distances.value().ms[1][2] == 180);
  CHECK(linked.plan.distances->sources == std::vector<std::string>{"links"});
}

// On Docker Engine 20.10.24 over 60, 140 and 100 ms new configs took 72, 124 and 203 ms at best
// (tests/engines/swarm/distance.toml).
TEST_CASE("a change takes at least the round trip to a majority, and through another manager one more") {
  const auto far = planned(three + "[latency]\nfra = { iad = 100, sgp = 200 }\niad = { sgp = 150 }\n");
  CHECK(quickest_ms(far.plan, 0, 0) == 100);
  CHECK(quickest_ms(far.plan, 0, 1) == 200);
  CHECK(quickest_ms(far.plan, 0, 2) == 300);
  CHECK(quickest_ms(far.plan, 2, 2) == 150);
}

TEST_CASE("the zones are known also if no service is rehearsed") {
  const auto far = planned(three +
                           "[latency]\nfra = { iad = 100 }\n"
                           "[services.none]\nimage = 'none:1'\nglobal = true\nvolumes = ['/none:/none']\n");
  CHECK(far.plan.stack.empty());
  CHECK(far.plan.zones.size() == 3);
}

TEST_CASE("a spec without round trips has no distance") {
  const auto none = planned(three);
  CHECK_FALSE(none.plan.distances);
  REQUIRE(none.errors.size() == 1);
  CHECK(none.errors[0].what.find("the spec has no round trips") != std::string::npos);
}

TEST_CASE("a way has the losses and jitters of all its links, and the bandwidth of the narrowest") {
  const auto far = planned(three + R"(b = { workers = 1 }
[[links]]
between = ["fra", "iad"]
rtt_ms = 90
loss = 0.1
jitter_ms = 4
mbit = 10
[[links]]
between = ["sgp", "iad"]
rtt_ms = 0
loss = 0.5
jitter_ms = 1
mbit = 100
[[links]]
between = ["fra", "sgp"]
rtt_ms = 300
mbit = 1
[[links]]
between = ["sgp.a", "sgp.b"]
jitter_ms = 7
)");
  const auto& ways = far.plan.distances.value().ways;
  REQUIRE(ways.size() == 4);
  CHECK(ways[0][2].quality.loss == doctest::Approx(0.55));
  CHECK(ways[0][2].quality.jitter_ms == 5);
  CHECK(ways[0][2].quality.mbit == 10);
  CHECK(ways[0][2].narrowest == ways[0][1].narrowest);
  CHECK(ways[0][2].narrowest != ways[2][0].narrowest);
  CHECK(ways[2][1].quality == model::LinkQuality{0.5, 1, 100});
  CHECK(ways[3][2].quality == model::LinkQuality{0, 7, 0});
  CHECK(ways[0][0].quality == model::LinkQuality{});
}

}  // namespace planner::test::zone_distances_test
