// Every difference between prediction and result is reported, and nothing else.
#include "planner/commands/drills/drill_verdict.hpp"

#include <doctest/doctest.h>

#include <functional>

#include "planner/commands/pipeline/rehearse.hpp"
#include "tests/support/engines.hpp"

namespace planner::test::drill_verdict_test {
namespace {

constexpr const char* kSpec =
    "[r]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\n"
    "c = { managers = 1, workers = 1 }\n";

drills::RehearsalPlan plan_of(const pipeline::RehearsalQuestion& question) {
  pipeline::PlannedRehearsal planned = pipeline::plan_rehearsal(kSpec, "cluster.toml", question);
  REQUIRE(planned.errors.empty());
  return std::move(planned.plan);
}

drills::DrillSeen as_foretold(const drills::RehearsalPlan& plan, const drills::Drill& drill) {
  drills::DrillSeen seen;
  for (const drills::DrillSide& side : drill.sides)
    seen.sides.push_back({side.kept, side.kept ? static_cast<int>(side.managers.size()) : 0, ""});
  seen.called_down = drills::predicted_down(plan, drill);
  seen.called_drained = drill.drained;
  for (const drills::ServicePrediction& service : drill.services) {
    drills::ServiceSeen& own = seen.services.emplace_back();
    for (const auto& [foretold, list] :
         {std::pair{&service.before, &own.before}, std::pair{&service.after, &own.after},
          std::pair{&service.returned, &own.returned}, std::pair{&service.mended, &own.mended}})
      for (const drills::TaskSpan& span : *foretold) list->push_back(span.most);
    if (own.returned.empty()) own.returned = own.before;  // after a lost quorum only the sum is predicted
  }
  seen.noticed = 12;
  seen.recovered = 3;
  return seen;
}

/// The differences if everything matches the prediction except for one change.
std::vector<std::string> changed(const drills::RehearsalPlan& plan,
                                 const std::function<void(drills::DrillSeen&)>& change) {
  drills::DrillSeen seen = as_foretold(plan, plan.drills.front());
  change(seen);
  return drills::differences(plan, plan.drills.front(), seen);
}

/// Checks that there is exactly one difference, with these words in its sentence.
void check_one(const std::vector<std::string>& found, const std::string& part) {
  CAPTURE(part);
  REQUIRE(found.size() == 1);
  CAPTURE(found.front());
  CHECK(found.front().find(part) != std::string::npos);
}

}  // namespace

TEST_CASE("a result that matches the prediction has no differences") {
  for (const pipeline::RehearsalQuestion& question :
       {pipeline::RehearsalQuestion{{"r.a"}, {}, {}, {}, {}, {}},
        pipeline::RehearsalQuestion{{"r.a,r.b"}, {}, {}, {}, {}, {}},
        pipeline::RehearsalQuestion{{}, {}, {"r.a:worker"}, {}, {}, {}},
        pipeline::RehearsalQuestion{{}, {}, {}, {"r.a:r.b,r.a:r.c"}, {}, {}}}) {
    const drills::RehearsalPlan plan = plan_of(question);
    CHECK(drills::differences(plan, plan.drills.front(), as_foretold(plan, plan.drills.front())).empty());
  }
}

TEST_CASE("a quorum that survives a predicted loss, and the reverse") {
  check_one(changed(plan_of({{"r.a,r.b"}, {}, {}, {}, {}, {}}),
                    [](drills::DrillSeen& seen) {
                      seen.sides[0] = {true, 1, ""};
                    }),
            "should have lost the quorum, but committed a change");
  check_one(changed(plan_of({{"r.a"}, {}, {}, {}, {}, {}}),
                    [](drills::DrillSeen& seen) {
                      seen.sides[0] = {false, 0, "no"};
                    }),
            "the side of 2 managers should have kept the quorum, but committed no change; the engine: no");
}

TEST_CASE("managers, nodes that are down or drained, a failed return, trouble, an aborted drill") {
  const drills::RehearsalPlan plan = plan_of({{"r.a"}, {}, {}, {}, {}, {}});
  const std::vector<std::string> names{"r-a-manager-1", "r-a-worker-1",  "r-b-manager-1",
                                       "r-b-worker-1",  "r-c-manager-1", "r-c-worker-1"};
  REQUIRE(plan.engines.size() == names.size());
  for (std::size_t i = 0; i < names.size(); ++i) CHECK(plan.engines[drills::EngineIndex(i)].name == names[i]);
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.sides[0].reachable = 3; }),
            "2 managers should have been left, but the Swarm counts 3");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.called_down.pop_back(); }),
            "predicted to be Down, but not observed: r-a-worker-1");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.called_down.emplace_back(5); }),
            "Down, but not predicted: r-c-worker-1");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.called_drained.emplace_back(3); }),
            "drained, but not predicted: r-b-worker-1");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.recovered.reset(); }), "the Swarm did not recover");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.trouble = "fire"; }), "fire");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.started = 1; }), "no leader was elected");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.sides.clear(); }), "not watched to its end");
}

TEST_CASE("only nodes that were not drained before must be drained by the drill") {
  const drills::RehearsalPlan plan = plan_of({{}, {}, {"r.a"}, {}, {}, {}});
  CHECK(changed(plan, [](drills::DrillSeen& seen) {
          seen.were_drained = engines({0, 2, 4});
          seen.called_drained = engines({1});
        }).empty());
  check_one(changed(plan,
                    [](drills::DrillSeen& seen) {
                      seen.were_drained = engines({2, 4});
                      seen.called_drained = engines({1});
                    }),
            "predicted to be drained, but not observed: r-a-manager-1");
}

TEST_CASE("a drill that did not run counts as wrong") {
  const drills::RehearsalPlan plan = plan_of({{"r.a", "r.b"}, {}, {}, {}, {}, {}});
  drills::RehearsalSeen seen;
  CHECK(pipeline::wrong_predictions(plan, seen) == 3);  // with the loss for good
  seen.drills.push_back(as_foretold(plan, plan.drills[0]));
  CHECK(pipeline::wrong_predictions(plan, seen) == 2);
  seen.drills.push_back(as_foretold(plan, plan.drills[1]));
  CHECK(pipeline::wrong_predictions(plan, seen) == 1);
}

TEST_CASE("tasks outside the prediction, and tasks that move by themselves") {
  drills::RehearsalPlan plan = plan_of({{"r.a"}, {}, {}, {}, {}, {}});
  plan.services = {{"api", {"x_api"}}};
  plan.zones = {"r.a", "r.b", "r.c"};
  plan.drills[0].services = {
      {{{1, 1}, {1, 1}, {1, 1}}, {{0, 0}, {1, 2}, {1, 2}}, {{0, 0}, {1, 2}, {1, 2}}, {{1, 1}, {1, 1}, {1, 1}}}};
  plan.drills[0].mend = {"x_api"};
  const auto with = [](std::vector<int> after, int moved) {
    return [after, moved](drills::DrillSeen& seen) {
      seen.services = {{{1, 1, 1}, after, {0, 1, 2}, {1, 1, 1}}};
      seen.moved = moved;
    };
  };
  CHECK(changed(plan, with({0, 2, 1}, 0)).empty());
  check_one(changed(plan, with({0, 2, 1}, 1)), "no task should have moved when all engines returned, but 1 ");
  check_one(changed(plan, with({0, 3, 0}, 0)), "of api per zone after the loss: predicted 0 1-2 1-2, seen 0 3 0");
  check_one(changed(plan, with({1, 1, 1}, 0)), "of api per zone after the loss: predicted 0 1-2 1-2, seen 1 1 1");
  check_one(changed(plan, [](drills::DrillSeen& seen) { seen.services.clear(); }), "its services were not watched");
  check_one(changed(plan,
                    [](drills::DrillSeen& seen) {
                      seen.services[0].before = {1, 1, 0};
                    }),
            "before: predicted 1 1 1, seen");
  check_one(changed(plan,
                    [](drills::DrillSeen& seen) {
                      seen.services[0].returned = {1, 1, 1};
                    }),
            "after the return: predicted 0");
  check_one(changed(plan,
                    [](drills::DrillSeen& seen) {
                      seen.services[0].mended = {0, 1, 2};
                    }),
            "after the force-updates");
}

TEST_CASE("a healthy node that was marked Down is named, and is a difference unless the drill has that risk") {
  drills::RehearsalPlan plan = plan_of({{"r.a"}, {}, {}, {}, {}, {}});
  drills::Drill& drill = plan.drills.front();
  drills::DrillSeen seen = as_foretold(plan, drill);
  seen.ever_down = seen.called_down;
  seen.lost_leader = true;
  CHECK(drills::disturbance_sentence(plan, drill, seen).empty());

  const drills::EngineIndex healthy = drill.sides.front().engines.back();
  const std::string name = plan.engines[healthy].name;
  seen.ever_down.push_back(healthy);
  seen.moved = 1;
  CHECK(drills::differences(plan, drill, seen).empty());
  check_one({drills::disturbance_sentence(plan, drill, seen)}, "Swarm marked " + name + " Down, although it was up");

  seen.lost_leader = false;
  seen.moved = 0;
  check_one(drills::differences(plan, drill, seen), "Down, but not predicted: " + name);

  drill.heartbeat_needed = 10;
  CHECK(drills::differences(plan, drill, seen).empty());
  check_one({drills::disturbance_sentence(plan, drill, seen)}, "make it 10 s");
}

}  // namespace planner::test::drill_verdict_test
