// What a rehearsal reports of distance.
#include <doctest/doctest.h>

#include "planner/commands/drills/rehearsal_report.hpp"

namespace planner::test::distance_section_test {
namespace {

drills::RehearsalPlan two_zones() {
  drills::RehearsalPlan plan;
  plan.zones = {"fra", "sgp"};
  plan.engines = {{"m1", "192.0.2.1", true, "fra", model::Role::manager},
                  {"m2", "192.0.2.2", true, "sgp", model::Role::manager}};
  plan.distances = drills::ZoneDistances{{{0, 140}, {140, 0}}, false};
  return plan;
}

std::string text_of(const report::Section& section) { return report::story_text({"x", "", "", {section}}); }

}  // namespace

TEST_CASE("the report compares the time of a change with the round trips") {
  drills::RehearsalSeen seen;
  seen.changes = {{drills::EngineIndex(0), true, {143, 141, 150}, {400, 420, 430}, 0},
                  {drills::EngineIndex(1), false, {}, {}, 15}};
  seen.frames = drills::SwitchSeen{12000, 0, 0.3};
  const std::string text = text_of(drills::distance_section(two_zones(), seen));
  CHECK(text.find("m1 (leader)  fra   140 ms       143 ms      420 ms") != std::string::npos);
  CHECK(text.find("m2           sgp   280 ms       refused     refused") != std::string::npos);
  CHECK(text.find("0.3") != std::string::npos);
  CHECK(text.find("busy") == std::string::npos);
  seen.frames->late_ms = 4;
  CHECK(text_of(drills::distance_section(two_zones(), seen)).find("busy") != std::string::npos);
}

TEST_CASE("without distance there is no such section") {
  CHECK(drills::distance_section(two_zones(), {}).blocks.empty());
}

}  // namespace planner::test::distance_section_test
