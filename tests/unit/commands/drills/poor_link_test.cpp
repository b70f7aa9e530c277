// Drills on links: partial cuts, cuts in one direction, and links that are slow, lossy or flap.
#include <doctest/doctest.h>

#include "planner/commands/drills/drill_verdict.hpp"
#include "planner/commands/pipeline/rehearse.hpp"
#include "tests/support/engines.hpp"

namespace planner::test::poor_link_test {
namespace {

using Question = pipeline::RehearsalQuestion;

pipeline::PlannedRehearsal planned(std::vector<std::string> Question::*option, const std::string& value) {
  Question question;
  question.*option = {value};
  return pipeline::plan_rehearsal("[r]\na = { managers = 1 }\nb = { managers = 1 }\nc = { managers = 1 }\n", "r.toml",
                                  question);
}

drills::PoorLink link_of(std::vector<std::string> Question::*option, const std::string& value) {
  return planned(option, value).plan.drills.at(0).link.value();
}

drills::DrillSeen undisturbed() {
  drills::DrillSeen seen;
  seen.sides = {{true, 3, ""}};
  seen.recovered = 1;
  seen.link.changes_ms = {70};
  return seen;
}

std::size_t wrong(const drills::RehearsalPlan& plan, const drills::DrillSeen& seen) {
  return drills::differences(plan, plan.drills.at(0), seen).size();
}

}  // namespace

TEST_CASE("a poor link has two ends and a value") {
  CHECK(link_of(&Question::slow, "c:a=2s").zones == std::vector<std::pair<std::size_t, std::size_t>>{{2, 0}});
  CHECK(link_of(&Question::slow, "a:b=2s").rtt_ms == 2000);
  CHECK(link_of(&Question::lossy, "a:b=12.5%").loss == 0.125);
  CHECK(link_of(&Question::flap, "a:b=8s").flap == 8);
  CHECK(planned(&Question::flap, "a:b=8s").plan.drills.at(0).parted.empty());
  for (const char* bad : {"a:b", "a:b=", "a:b=2", "a:b=-1s", "a:b=2m", "a=2s", "a:x=2s", "a:r=2s", "=2s"})
    CHECK_MESSAGE(planned(&Question::slow, bad).errors.size() == 1, bad);
  for (const char* bad : {"a:b=5", "a:b=101%", "a:b=nan%", "a:b=%"})
    CHECK_MESSAGE(planned(&Question::lossy, bad).errors.size() == 1, bad);
}

TEST_CASE("the worse a link, and the more the quorum needs it, the less is predicted") {
  const auto mild = planned(&Question::slow, "a:b=400ms").plan, bad = planned(&Question::slow, "a:b=2s").plan,
             needed = planned(&Question::slow, "a:b,b:c,a:c=2s").plan;
  drills::DrillSeen seen = undisturbed();
  CHECK(wrong(mild, seen) == 0);
  seen.called_down = engines({1});
  seen.link.new_leaders = seen.link.tasks_restarted = 1;
  CHECK(wrong(mild, seen) == 3);
  CHECK(wrong(bad, seen) == 0);
  seen.link.changes_ms.clear();
  CHECK(wrong(bad, seen) == 1);
  CHECK(wrong(needed, seen) == 0);
  seen.recovered.reset();
  CHECK(wrong(needed, seen) == 1);
}

TEST_CASE("a cut in one direction drops what the first place sends") {
  const drills::EngineIndex a(0), c(2);
  CHECK(planned(&Question::one_way, "a:c").plan.drills.at(0).parted == std::vector{std::pair{a, c}});
  CHECK(planned(&Question::one_way, "c:a").plan.drills.at(0).parted == std::vector{std::pair{c, a}});
  CHECK(planned(&Question::one_way, "c:a,a:c").plan.drills.at(0).parted.size() == 2);
}

TEST_CASE("a partial cut is judged by the leader that was seen") {
  const auto plan = planned(&Question::cut, "a:c").plan;
  drills::DrillSeen seen = undisturbed();
  seen.leader = drills::EngineIndex(1);
  CHECK(wrong(plan, seen) == 0);
  seen.leader = drills::EngineIndex(0);
  CHECK(wrong(plan, seen) == 1);
  seen.called_down = engines({2});
  CHECK(wrong(plan, seen) == 0);
}

}  // namespace planner::test::poor_link_test
