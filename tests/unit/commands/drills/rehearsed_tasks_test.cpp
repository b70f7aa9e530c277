// Tells a slow start in a rehearsal from one that will never succeed.
#include "planner/commands/drills/rehearsed_tasks.hpp"

#include <doctest/doctest.h>

namespace planner::test::rehearsed_tasks_test {
namespace {

/// The plan has the engines n0 and n1, and one required service.
drills::RehearsalPlan one_service() {
  drills::RehearsalPlan plan;
  for (const char* name : {"n0", "n1"}) plan.engines.emplace_back().name = name;
  drills::ApplicationService& service = plan.application.emplace().services.emplace_back();
  service.deployed = "shop_db";
  service.needed = service.is_drill_target = true;
  return plan;
}

live::Task task(const std::string& id, const std::string& state, const std::string& error = "") {
  return {.id = id,
          .node = "n0",
          .slot = 1,
          .state = state,
          .desired = state == "failed" ? "shutdown" : "running",
          .error = error};
}

live::Swarm with(std::vector<live::Task> tasks) {
  live::Swarm swarm;
  swarm.nodes.emplace_back().id = "n0";
  swarm.nodes.back().hostname = "n0";
  swarm.services.emplace_back().name = "shop_db";
  swarm.services.back().tasks = std::move(tasks);
  return swarm;
}

}  // namespace

TEST_CASE("a slow first start is an attempt, and the task after a failure is not") {
  const drills::RehearsalPlan plan = one_service();
  const drills::FailuresSince failures(plan, with({task("a", "preparing")}));
  CHECK(failures.first_attempts(with({task("a", "starting")}), true).size() == 1);
  const live::Swarm crashed = with({task("b", "preparing"), task("a", "failed")});
  CHECK(failures.first_attempts(crashed, true).empty());
  CHECK(failures.failing(crashed) == std::set<std::size_t>{0});
  CHECK(drills::FailuresSince(plan, crashed).failing(crashed).empty());
}

TEST_CASE("a task that keeps exiting fails on any machine, and one that times out does not") {
  const drills::RehearsalPlan plan = one_service();
  const drills::FailuresSince failures(plan, with({task("a", "preparing")}));
  const auto after = [&](const char* error) {
    return failures.fails_on_any_machine(with(
        {task("d", "preparing"), task("c", "failed", error), task("b", "failed", error), task("a", "failed", error)}));
  };
  CHECK_FALSE(failures.fails_on_any_machine(with({task("a", "preparing")})));
  CHECK(after("task: non-zero exit (7)"));
  CHECK_FALSE(after("task: non-zero exit (143): dockerexec: unhealthy container"));
}

TEST_CASE("a task on a lost node does not count") {
  const drills::RehearsalPlan plan = one_service();
  const live::Swarm swarm = with({task("a", "running")});
  CHECK(drills::without_task(plan, swarm, {drills::EngineIndex(1)}) == std::vector<std::size_t>{0});
  CHECK(drills::without_task(plan, swarm, {drills::EngineIndex(0)}).empty());
}

}  // namespace planner::test::rehearsed_tasks_test
