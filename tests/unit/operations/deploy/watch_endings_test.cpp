// The wait for services whose tasks must or may end.
#include <doctest/doctest.h>

#include "tests/unit/operations/deploy/waiting.hpp"

namespace planner::deploy::test::watch_endings_test {

TEST_CASE_FIXTURE(Waiting, "a service that runs once must finish with 0") {
  for (const Service& job : {web().once(), web().mode("ReplicatedJob").restart("none")}) {
    remove("shop_web");
    deploy({job});
    add_task("shop_web", "running");
    CHECK(after(0) == "waiting");
    CHECK(after(100) == "waiting");
    end_tasks("shop_web", "complete");
    CHECK(after(1) == "ready");
    deploy({job.image("web:2")});
    add_task("shop_web", "failed");
    CHECK(after(1) == "failed");
    deploy({job.image("web:3")});
    add_task("shop_web", "shutdown");
    CHECK(after(1) == "failed");
  }
}

TEST_CASE_FIXTURE(Waiting, "a job that Swarm would try again for ever is reported for removal") {
  deploy({web().once().restart("on-failure")});
  add_task("shop_web", "running");
  for (int failure = 0; failure < 10; ++failure) crash("shop_web");
  CHECK(after(1) == "failed");
  CHECK(progress.retried_jobs == std::map<std::string, std::string>{{"shop_web", "id-shop_web"}});
}

TEST_CASE_FIXTURE(Waiting, "a second attempt of a job is not removed once it has run for 10 seconds") {
  deploy({web().once().restart("on-failure")});
  add_task("shop_web", "failed");
  add_task("shop_web", "running");
  CHECK(after(0) == "waiting");
  CHECK(after(kPatience) == "timed out");
  CHECK(progress.retried_jobs.empty());
  CHECK(problems() == Has{"docker service rm shop_web"});
}

TEST_CASE_FIXTURE(Waiting,
                  "another service may run or end with 0, unless it restarts or has a port or a health check") {
  const auto after_its_end = [&](const Service& service) {
    remove("shop_web");
    deploy({service});
    add_task("shop_web", "running");
    after(0);
    CHECK(after(10) == "ready");
    end_tasks("shop_web", "complete");
    return after(1);
  };
  for (const std::string condition : {"none", "on-failure"}) {
    CAPTURE(condition);
    const Service service = web().restart(condition);
    CHECK(after_its_end(service) == "ready");
    CHECK(after_its_end(service.port(80)) == "failed");
    CHECK(after_its_end(service.container("Healthcheck/Test", {"CMD", "check"})) == "failed");
    CHECK(problems() == Has{"its health check failed"});
  }
  CHECK(after_its_end(web()) == "waiting");
}

TEST_CASE_FIXTURE(Waiting, "a scheduler may scale its service during the wait") {
  const Service scheduled = web().replicas(0).restart("none").label("swarmplan.scheduled", "true");
  deploy({scheduled});
  CHECK(after(0) == "ready");
  start(scheduled.replicas(1).task("ForceUpdate", 1));
  CHECK(after(1) == "ready");
}

}  // namespace planner::deploy::test::watch_endings_test
