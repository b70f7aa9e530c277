// Services that run once, services that a scheduler runs, and the stacks that come after them.
#include <doctest/doctest.h>

#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::single_runs_test {
namespace {

Service plain_job() { return {"migrate_job", "web:1"}; }
Service job() { return plain_job().once(); }
Service swarm_job() { return plain_job().mode("ReplicatedJob").restart("none"); }
Service scheduled() {
  return Service("shop_export", "web:1").replicas(0).restart("none").label("swarm.cronjob.enable", "true");
}

struct AfterMigration : DeployCase {
  AfterMigration() {
    ask({job()});
    ask({web()}).after = {"migrate"};
    request.names = {"shop"};
  }
};

}  // namespace

TEST_CASE_FIXTURE(DeployCase, "a job runs if it is new, changed, failed or named, and is never updated") {
  for (const Service& service : {job(), swarm_job(), plain_job().mode("GlobalJob")}) {
    CAPTURE(service.body);
    remove("migrate_job");
    ask({service});
    CHECK(actions() == "run migrate_job");
    store(service);
    add_task("migrate_job", "complete");
    CHECK(actions() == "");
    for (const char* name : {"migrate", "migrate_job"}) {
      request.names = {name};
      CHECK(actions() == "run migrate_job");
    }
    request.names = {};
    ask({service.image("web:2")});
    CHECK(actions() == "run migrate_job: image");
    CHECK(refusals() == "");

    remove("migrate_job");
    store(service.image("web:2"));
    add_task("migrate_job", "failed");
    CHECK(actions() == "run migrate_job");
    CHECK(list() == Has{"its last run failed"});
  }
}

TEST_CASE_FIXTURE(DeployCase, "a job runs again if its last run was stopped, as by a drain of its node") {
  store(job());
  add_task("migrate_job", "shutdown");
  ask({job()});
  CHECK(actions() == "run migrate_job");
}

TEST_CASE_FIXTURE(DeployCase, "a job that has finished on its second attempt is unchanged") {
  store(job().restart("on-failure"));
  add_task("migrate_job", "failed");
  add_task("migrate_job", "complete");
  ask({job().restart("on-failure")});
  CHECK(actions() == "");
}

TEST_CASE_FIXTURE(DeployCase, "an earlier run of a job does not count for the present one") {
  store(swarm_job())["JobStatus"]["JobIteration"]["Index"] = 1;
  add_task("migrate_job", "complete")["JobIteration"]["Index"] = 0;
  add_task("migrate_job", "failed")["JobIteration"]["Index"] = 1;
  ask({swarm_job()});
  CHECK(actions() == "run migrate_job");
}

TEST_CASE_FIXTURE(DeployCase, "a finished job whose only difference is its conversion is unchanged") {
  const Body rolls_back{{"Parallelism", 1}, {"FailureAction", "rollback"}};
  SUBCASE("from the mode of a job") { store(swarm_job()); }
  SUBCASE("from a plain service") { store(plain_job().restart("none").with("UpdateConfig", rolls_back)); }
  add_task("migrate_job", "complete");
  ask({job()});
  CHECK(actions() + refusals() == "");
  ask({job().env("A=1")});
  CHECK(change("migrate_job").action == Action::run);
  CHECK(refusals() == "");
  CHECK(sent("migrate_job")["Mode"].contains("Replicated"));
}

TEST_CASE_FIXTURE(DeployCase, "a run in progress is awaited if it is the requested one, and otherwise refuses") {
  for (const std::string state : {"running", "preparing"}) {
    CAPTURE(state);
    remove("migrate_job");
    store(job());
    add_task("migrate_job", state);
    ask({job()});
    request.names = {"migrate_job"};
    CHECK(actions() + refusals() == "");
    ask({job().image("web:2")});
    CHECK(way_out() == "refused");
    CHECK(refusals() == Has{"migrate_job is still running"});
    CHECK(refusals() == Has{"docker service rm migrate_job"});
  }
}

TEST_CASE_FIXTURE(DeployCase, "a job that only waits for a node or for its next attempt can be corrected") {
  store(job().restart("on-failure"));
  SUBCASE("for a node") { add_task("migrate_job", "pending", ""); }
  SUBCASE("for its next attempt") {
    add_task("migrate_job", "failed");
    add_task("migrate_job", "ready");
  }
  ask({job().restart("on-failure").image("web:2")});
  CHECK(actions() == "run migrate_job: image");
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a second attempt of a job is not replaced once it has run for 10 seconds") {
  store(job().restart("on-failure"));
  add_task("migrate_job", "failed");
  add_task("migrate_job", "running");
  ask({job().restart("on-failure").image("web:2")});
  clock += 9;
  CHECK(refusals() == "");
  clock += 1;
  CHECK(refusals() == Has{"migrate_job is still running"});
}

TEST_CASE_FIXTURE(DeployCase, "a name does not make a service run once") {
  ask({Service("shop_migrate", "web:1").restart("on-failure")});
  CHECK(actions() == "create shop_migrate");
}

TEST_CASE_FIXTURE(DeployCase, "the replicas that a scheduler has started are no difference") {
  start(web());
  start(scheduled().replicas(1).task("ForceUpdate", 12));
  ask({web().image("web:2"), scheduled()});
  CHECK(actions() == "update shop_web, restarts: image");
  CHECK(refusals() == "");

  ask({scheduled().label("swarm.cronjob.schedule", "0 * * * *")});
  CHECK(actions() == "update shop_export: deploy.labels");
  CHECK(sent("shop_export")["Mode"]["Replicated"]["Replicas"] == 1);
}

TEST_CASE_FIXTURE(DeployCase, "without the label of a scheduler, a service that never restarts is scaled to 0") {
  start(web().restart("none").replicas(2), {"n1", "n2"});
  ask({web().restart("none").replicas(0)});
  CHECK(actions() == "update shop_web: deploy.replicas");
}

TEST_CASE_FIXTURE(DeployCase, "a new version of a scheduled service neither stops a run nor starts one") {
  start(scheduled().replicas(1));
  ask({scheduled().image("web:2")});
  CHECK(refusals() == Has{"shop_export is still running"});
  end_tasks("shop_export", "complete");
  CHECK(refusals() == "");
  CHECK(sent("shop_export")["Mode"]["Replicated"]["Replicas"] == 0);
}

// Swarm pauses the scheduler's update whenever the task ends early.
TEST_CASE_FIXTURE(DeployCase, "a scheduled service is unchanged, however its last run has ended") {
  ask({scheduled()});
  for (const std::string state : {"complete", "failed"}) {
    CAPTURE(state);
    start(scheduled().replicas(1));
    end_tasks("shop_export", state);
    set_update("shop_export", "paused");
    CHECK(actions() + refusals() == "");
  }
}

TEST_CASE_FIXTURE(DeployCase, "a service without replicas that does restart is scaled down") {
  start(web());
  ask({web().replicas(0)});
  CHECK(actions() == "update shop_web: deploy.replicas");
}

TEST_CASE_FIXTURE(AfterMigration, "only what is named is deployed, and the list says if an earlier stack differs") {
  store(job().image("web:2"));
  add_task("migrate_job", "complete");
  CHECK(actions() == "create shop_web");
  CHECK(refusals() == "");
  CHECK(list() == Has{"It waits for migrate_job, which is not deployed now and differs from your files."});
  request.names = {};
  CHECK(actions() == "run migrate_job: image\ncreate shop_web");
  CHECK(list() != Has{"waits for"});
}

TEST_CASE_FIXTURE(AfterMigration, "a stack is refused if the job before it has failed with the requested spec") {
  store(job());
  add_task("migrate_job", "failed");
  for (const char* name : {"shop", "shop_web"}) {
    request.names = {name};
    CHECK(way_out() == "job:migrate_job");
    CHECK(refusals() == Has{"swarmplan deploy migrate_job"});
  }
  request.names = {"shop", "migrate"};
  CHECK(actions() == "run migrate_job\ncreate shop_web");
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(AfterMigration, "a rollback is possible after the job of a later version has failed") {
  store(job().image("web:2"));
  add_task("migrate_job", "failed");
  CHECK(actions() == "create shop_web");
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(AfterMigration, "a stack whose job has finished is not mentioned") {
  store(job());
  add_task("migrate_job", "complete");
  CHECK(list() + refusals() != Has{"migrate"});
}

}  // namespace planner::deploy::test::single_runs_test
