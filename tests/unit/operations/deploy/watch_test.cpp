// The wait for services that must keep running.
#include <doctest/doctest.h>

#include "tests/unit/operations/deploy/waiting.hpp"

namespace planner::deploy::test::watch_test {
namespace {

Service monitored_for(int seconds) {
  return web().with("UpdateConfig", {{"Parallelism", 1}, {"Monitor", seconds * kNanosecondsPerSecond}});
}

}  // namespace

TEST_CASE_FIXTURE(Waiting, "a new task must run for the monitor time, at least 10 seconds and at most 30") {
  for (const auto& [monitor, seconds] : {std::pair{1, 10}, {20, 20}, {90, 30}}) {
    remove("shop_web");
    deploy({monitored_for(monitor)});
    CHECK(after(0) == "waiting");
    add_task("shop_web", "running");
    CHECK(after(1) == "watched");
    CHECK(after(seconds - 1) == "watched");
    CHECK(after(1) == "ready");
  }
}

TEST_CASE_FIXTURE(Waiting, "the next stack follows after the shorter time") {
  deploy({monitored_for(20)});
  add_task("shop_web", "running");
  CHECK(after(0, kShortWatch) == "watched");
  CHECK(after(10, kShortWatch) == "ready");
  CHECK(after(0) == "watched");
}

TEST_CASE_FIXTURE(Waiting, "an unchanged service is ready at once, unless its task has just started") {
  start(web());
  clock += 4;
  deploy({web()});
  CHECK(after(0) == "watched");
  CHECK(after(6) == "ready");
  deploy({web()});
  CHECK(after(0) == "ready");
  CHECK(progress.news.empty());
}

TEST_CASE_FIXTURE(Waiting, "tasks of the old version do not count") {
  start(web());
  clock += 100;
  SUBCASE("with another image") { deploy({web().image("web:2")}); }
  SUBCASE("with other ports") { deploy({web().port(80)}); }
  SUBCASE("on a node that the service must leave") { deploy({web().on("n2")}); }
  CHECK(after(60) == "waiting");
  end_tasks("shop_web", "shutdown");
  add_task("shop_web", "running", "n2");
  CHECK(after(1) == "watched");
  CHECK(after(10) == "ready");
}

TEST_CASE_FIXTURE(Waiting, "the wait ends after the timeout, which begins anew with each progress") {
  deploy({web().replicas(2)});
  add_task("shop_web", "pending", "", 2);
  CHECK(after(kPatience - 1) == "waiting");
  add_task("shop_web", "running");
  CHECK(after(0) == "waiting");
  CHECK(progress.news.size() == 1);
  CHECK(after(kPatience - 1) == "waiting");
  CHECK(progress.news.empty());
  CHECK(after(1) == "timed out");
  CHECK(problems() == Has{"1 of 2 tasks are ready; a task is pending: no suitable node"});
}

TEST_CASE_FIXTURE(Waiting, "a rollback fails the deploy when it has ended") {
  start(web());
  deploy({web().image("web:2")});
  add_task("shop_web", "failed");
  store(web());
  set_update("shop_web", "rollback_started");
  CHECK(after(1) == "waiting");
  set_update("shop_web", "rollback_completed");
  CHECK(after(1) == "failed");
  CHECK(problems() == Has{"it was rolled back: task: non-zero exit (1)"});
  clock += 100;
  deploy({web()});
  CHECK(after(0) == "ready");
}

TEST_CASE_FIXTURE(Waiting, "a paused update or rollback fails the deploy") {
  start(web());
  deploy({web().image("web:2")});
  crash("shop_web");
  set_update("shop_web", "paused");
  CHECK(after(1) == "failed");
  CHECK(problems() == Has{"docker service rollback --detach shop_web"});
  set_update("shop_web", "rollback_paused");
  CHECK(after(1) == "failed");
}

TEST_CASE_FIXTURE(Waiting, "a service that someone else overwrites or removes fails the deploy") {
  deploy({web().env("PASSWORD=our-hush")});
  start(web().env("PASSWORD=their-hush"));
  CHECK(after(60) == "failed");
  CHECK(problems() == Has{"environment.PASSWORD"});
  CHECK(problems() != Has{"hush"});
  remove("shop_web");
  CHECK(after(1) == "failed");
}

TEST_CASE_FIXTURE(Waiting, "ten failures of a replica end the wait, but count anew when another service has started") {
  deploy({web(), Service("shop_gate", "nginx:1")});
  add_task("shop_gate", "ready");
  const auto fail_nine_times = [&] {
    for (int failure = 0; failure < 9; ++failure) {
      crash("shop_gate");
      REQUIRE(after(5) == "waiting");
    }
  };
  fail_nine_times();
  add_task("shop_web", "running");
  CHECK(after(1) == "waiting");
  fail_nine_times();
  crash("shop_gate");
  CHECK(after(5) == "failed");
  CHECK(problems() == Has{"docker service logs --tail 50 task-22"});
  CHECK(progress.working == Names{"shop_web"});
}

TEST_CASE_FIXTURE(Waiting, "failures do not end the wait while another service is still starting") {
  deploy({web(), Service("shop_db", "db:1")});
  add_task("shop_db", "starting");
  add_task("shop_web", "ready");
  for (int failure = 0; failure < 15; ++failure) {
    crash("shop_web");
    REQUIRE(after(5) == "waiting");
  }
  CHECK(after(kPatience) == "timed out");
  CHECK(problems() == Has{"resolves only once its check has passed"});
}

TEST_CASE_FIXTURE(Waiting, "after a failure, a task must run for 30 seconds") {
  deploy({web()});
  add_task("shop_web", "failed");
  add_task("shop_web", "running");
  CHECK(after(0) == "watched");
  CHECK(after(29) == "watched");
  CHECK(after(1) == "ready");
}

// A rolling update of several replicas takes long enough to see such a crash.
TEST_CASE_FIXTURE(Waiting, "a version that crashes every 45 seconds gets a verdict before the timeout") {
  start(web());
  deploy({web().image("web:2")});
  start(web().image("web:2"));
  set_update("shop_web", "updating");
  std::string state = after(0);
  while (state == "watched" || state == "waiting") {
    REQUIRE(clock < kPatience / 2);
    if (clock % 45 == 44) crash("shop_web", "running");
    if (clock == 60) set_update("shop_web", "completed");
    state = after(1);
  }
  CHECK(state == "failed");
  CHECK(problems() == Has{"docker service rollback --detach shop_web"});
}

TEST_CASE_FIXTURE(Waiting, "a second deploy does not call a version ready that has crashed every 45 seconds") {
  start(web());
  for (int round = 0; round < 3; ++round) {
    clock += 45;
    crash("shop_web", "running");
  }
  clock += 20;
  deploy({web()});
  CHECK(after(0) == "watched");
  SUBCASE("it fails with the next crash") {
    clock += 25;
    crash("shop_web", "running");
    CHECK(after(0) == "failed");
  }
  SUBCASE("it passes once the task has outlived the others") { CHECK(after(60) == "ready"); }
}

TEST_CASE_FIXTURE(Waiting, "a failure from before the deploy is called that") {
  const Service broken = Service("shop_broken", "broken:1").restart("none");
  deploy({broken});
  add_task("shop_broken", "failed");
  CHECK(after(1) == "failed");
  CHECK(problems() == Has{"allows no further attempt"});
  CHECK(problems() != Has{"failed earlier"});
  deploy({broken});
  CHECK(after(1) == "failed");
  CHECK(problems() == Has{"shop_broken: it failed earlier"});
}

TEST_CASE_FIXTURE(Waiting, "a global service needs its tasks, and may lack a node only if it has no port") {
  const Service agent = web().mode("Global");
  deploy({agent});
  CHECK(after(0) == "waiting");
  deploy({agent.on("gone")});
  CHECK(after(0) == "ready");
  deploy({agent.on("gone").port(80)});
  CHECK(after(0) == "failed");
}

TEST_CASE_FIXTURE(Waiting, "a pending task that Swarm has forgotten fails the deploy") {
  store(web().on("n1"));
  add_task("shop_web", "pending", "");
  deploy({web().on("n1")});
  CHECK(after(0) == "waiting");
  CHECK(after(10) == "failed");
  CHECK(problems() == Has{"docker service update --force --detach shop_web"});
}

TEST_CASE_FIXTURE(Waiting, "with --allow down, missing tasks pass, but tasks of the old version do not") {
  const Service service = web().replicas(3).task("Placement/MaxReplicas", 1);
  start(service, {"n1", "n2"});
  add_task("shop_web", "pending", "", 3);
  node("n3")["Status"]["State"] = "down";
  request.allowed = {"down:web"};
  deploy({service});
  CHECK(after(0) == "ready");
  deploy({service.image("web:2")});
  add_task("shop_web", "pending", "", 3);
  CHECK(after(0) == "waiting");
  CHECK(after(10) == "failed");
  CHECK(problems() == Has{"2 of its tasks keep the old version"});
}

}  // namespace planner::deploy::test::watch_test
