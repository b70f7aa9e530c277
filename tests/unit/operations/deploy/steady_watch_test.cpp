// The wait of a rehearsal ends when nothing moves any more.
#include "planner/operations/deploy/steady_watch.hpp"

#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test {

TEST_CASE_FIXTURE(DeployCase, "a task on a lost node keeps the wait open, until its replacement has run for a while") {
  start(web());
  SteadyWatch watch(300, kShortWatch);
  const auto open_at = [&](double now) { return watch.judge(read(), {"shop_web"}, {"n2", "n3"}, now).open; };
  CHECK(open_at(0) == 1);
  CHECK(open_at(60) == 1);
  end_tasks("shop_web", "shutdown");
  SUBCASE("another node takes it") { add_task("shop_web", "running", "n2"); }
  SUBCASE("no node can take it") {
    add_task("shop_web", "pending", "")["Status"]["Err"] = "no suitable node (1 node not available)";
  }
  CHECK(open_at(61) == 1);
  CHECK(open_at(61 + kShortWatch) == 0);
}

}  // namespace planner::deploy::test
