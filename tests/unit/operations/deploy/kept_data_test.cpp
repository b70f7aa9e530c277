// No deploy takes a running service away from its data, unless the user allows it.
#include <doctest/doctest.h>

#include "planner/operations/deploy/service_data.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::kept_data_test {
namespace {

Service uploads() { return web().volume("shop_data", "/uploads"); }
Service postgres(const std::string& image = "postgres:17") { return Service("shop_db", image).on("n1"); }
Service with_driver(const char* driver) {
  return Service("shop_db", "postgres:17").volume("shop_data", kPostgresFolder, Body::parse(driver));
}

}  // namespace

TEST_CASE_FIXTURE(DeployCase, "a service must be able to stay on the node that has its data") {
  start(database().on("n1"));
  ask({database().on("n2")});
  CHECK(way_out() == "data:shop_db");
  CHECK(refusals() == Has{"shop_db has its data on n1. It could no longer run on n1"});
  request.allowed = {"unpinned:db"};
  CHECK(way_out() == "data:shop_db");
  request.allowed = {"data:db"};
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "every kind of constraint can pin a service, and can move it") {
  node("n2")["Description"]["Engine"]["Labels"]["disk"] = "a";
  node("n3")["Description"]["Engine"]["Labels"]["disk"] = "b";
  for (const auto& [here, there] : {std::pair{"node.ip == 10.0.0.2", "node.ip == 10.0.0.3"},
                                    {"node.ip == 10.0.0.2/32", "node.ip != 10.0.0.2"},
                                    {"node.id == id-n2", "node.id == id-n3"},
                                    {"engine.labels.disk == a", "engine.labels.disk == b"}})
    for (const char* mode : {"Replicated", "Global"}) {
      const Service pinned = database("postgres:17.1").mode(mode).where(here);
      CAPTURE(pinned.body);
      start(pinned, {"n2"});
      ask({pinned.image("postgres:17.2")});
      CHECK(refusals() == "");
      ask({database("postgres:17.1").mode(mode).where(there)});
      CHECK(way_out() == "data:shop_db");
    }
}

TEST_CASE_FIXTURE(DeployCase, "only a change that replaces the task needs a pin") {
  start(uploads());
  ask({uploads()});
  CHECK(refusals() == "");
  ask({uploads().label("a", "b").where("node.role == manager")});
  CHECK(refusals() == "");
  CHECK(notes() == Has{"It is not pinned"});
  ask({uploads().env("MODE=b")});
  CHECK(way_out() == "unpinned:shop_web");
  CHECK(refusals() == Has{"services.web.deploy.placement.constraints in shop.yml:\n      - node.hostname == n1\n"});
  request.stacks[0].services_table = "services";
  CHECK(refusals() == Has{"[services.web] in the spec:\n      where = \"node.hostname == n1\"\n"});
  request.allowed = {"data:shop_web"};
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "the fixes that the refusal offers are accepted, and the pin restarts nothing") {
  start(uploads());
  ask({uploads().on("n1")});
  CHECK(actions() == "update shop_web: deploy.placement.constraints");
  for (const Service& service : {uploads().on("n1"), uploads().label("swarmplan.data", "disposable")}) {
    ask({service.env("MODE=b")});
    CHECK(refusals() == "");
  }
}

TEST_CASE_FIXTURE(DeployCase, "a service that Swarm has given up needs a pin for its next task") {
  start(database().restart("none"));
  end_tasks("shop_db", "failed");
  ask({database("postgres:17.6").restart("none")});
  CHECK(way_out() == "unpinned:shop_db");
}

TEST_CASE_FIXTURE(DeployCase, "if a task has run on two nodes, both are named") {
  start(database(), {"n2"});
  start(database().task("ForceUpdate", 1), {"n1"});
  ask({database().env("A=1")});
  CHECK(refusals() == Has{"has run on n2 and then on n1, so each of them may have data"});
  ask({database().on("n2")});
  CHECK(way_out() == "data:shop_db");
}

TEST_CASE_FIXTURE(DeployCase, "a service without tasks keeps its constraints, because its node is unknown") {
  store(database().on("n1").replicas(0));
  ask({database().on("n1")});
  CHECK(refusals() == "");
  ask({database().on("n2")});
  CHECK(way_out() == "data:shop_db");
}

TEST_CASE_FIXTURE(DeployCase, "scaling to 0 and back is no way around the pin") {
  start(database().on("n1"));
  ask({database().on("n1").replicas(0)});
  CHECK(refusals() == "");
  ask({database().on("n2").replicas(0)});
  CHECK(way_out() == "data:shop_db");

  store(uploads().replicas(0));
  ask({uploads()});
  CHECK(way_out() == "unpinned:shop_web");
}

TEST_CASE_FIXTURE(DeployCase, "a mount that becomes read-only still keeps the service on its node") {
  const Service reader = uploads().container("Mounts/0/ReadOnly", true);
  start(uploads().on("n1"));
  ask({reader.on("n1")});
  CHECK(refusals() == "");
  ask({reader.on("n2")});
  CHECK(way_out() == "data:shop_web");
}

TEST_CASE_FIXTURE(DeployCase, "a service may move as far as its volume reaches") {
  const std::pair<const char*, std::string> volumes[] = {
      {"null", "node"},
      {R"({"Options": {"type": "ext4", "device": "/dev/sdb1"}})", "node"},
      {R"({"Options": {"type": "none", "o": "bind", "device": "/srv/db"}})", "node"},
      {R"({"Name": "local-persist", "Options": {"mountpoint": "/srv/db"}})", "node"},
      {R"({"Name": "example/unheard-of"})", "node"},
      {R"({"Name": "rexray/ebs"})", "zone"},
      {R"({"Name": "glusterfs"})", "all"},
      {R"({"Options": {"type": "nfs4", "o": "addr=192.0.2.9", "device": ":/db"}})", "all"},
      {R"({"Options": {"type": "none", "o": "bind", "device": "/mnt/pool/db"}})", "all"}};
  request.shared = {"/mnt/pool"};
  for (const auto& volume : volumes) {
    CAPTURE(with_driver(volume.first).body);
    start(with_driver(volume.first).on("n1"));
    ask({with_driver(volume.first).on("n2")});
    CHECK(way_out() == (volume.second == "all" ? "not refused" : "data:shop_db"));
    ask({with_driver(volume.first).on("n3")});
    CHECK(way_out() == (volume.second == "node" ? "data:shop_db" : "not refused"));
  }
}

TEST_CASE_FIXTURE(DeployCase, "a volume that keeps its name cannot get another driver or other options") {
  const char* const nfs = R"({"Options": {"type": "nfs", "o": "addr=192.0.2.50", "device": ":/db"}})";
  const char* const other_nfs = R"({"Options": {"type": "nfs", "o": "addr=192.0.2.51", "device": ":/db"}})";
  request.allowed = {"data:shop_db"};
  for (const auto& [before, after] :
       {std::pair{nfs, other_nfs}, {"null", nfs}, {nfs, "null"}, {"null", R"({"Name": "glusterfs"})"}}) {
    start(with_driver(before).on("n1"));
    ask({with_driver(after).on("n1")});
    CHECK(way_out() == "refused");
    CHECK(refusals() == Has{"Give the volume a new name"});
    ask({postgres().volume("shop_data2", kPostgresFolder, Body::parse(after))});
    CHECK(refusals() == "");
  }
  request.allowed = {};
  ask({with_driver(R"({"Name": "local"})").on("n1")});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a service keeps its volume and its folder") {
  start(uploads().on("n1"));
  for (const Service& service : {web().volume("shop_other", "/uploads"), web().bind("/srv/uploads", "/uploads"),
                                 web().volume("shop_data", "/other"), web()}) {
    CAPTURE(service.body);
    ask({service.on("n1")});
    CHECK(way_out() == "data:shop_web");
    CHECK(refusals() == Has{"shop_data"});
  }
  ask({uploads().on("n1").volume("shop_more", "/more")});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "only a database must keep its folder on shared storage") {
  request.shared = {"/mnt/nfs"};
  start(postgres().bind("/mnt/nfs/prod/db", kPostgresFolder));
  start(web().bind("/mnt/nfs/prod/files", "/files"));
  for (const Service& service : {postgres().bind("/mnt/nfs/test/db", kPostgresFolder), postgres()}) {
    ask({service, web().bind("/mnt/nfs/test/files", "/files")});
    CHECK(way_out() == "data:shop_db");
    CHECK(refusals() == Has{"/mnt/nfs/prod/db"});
  }
}

TEST_CASE_FIXTURE(DeployCase, "a folder for whose lack a service has never started can be corrected") {
  store(postgres().bind("/srv/typo", kPostgresFolder));
  add_task("shop_db", "rejected")["Status"]["Err"] =
      "invalid mount config for type \"bind\": bind source path does not exist: /srv/typo";
  ask({postgres().bind("/srv/db", kPostgresFolder)});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a task whose data is in no mount is not replaced") {
  SUBCASE("without a mount") { start(postgres()); }
  SUBCASE("with a mount that the image hides") { start(postgres().volume("shop_data", "/var/lib/postgresql")); }
  Service running = postgres();
  running.body = stored("shop_db")["Spec"];
  ask({running.label("a", "b")});
  CHECK(refusals() == "");
  for (const Service& service :
       {running.image("postgres:17.6"), running.container("User", "70"), running.replicas(0), database().on("n1")}) {
    ask({service});
    CHECK(way_out() == "data:shop_db");
    CHECK(refusals() == Has{"covers /var/lib/postgresql/data, so its data is only in its container on n1"});
  }
  ask({running.container("User", "70").label("swarmplan.data", "disposable")});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "these mounts cover the data") {
  for (const auto& [image, target] : {std::pair{"postgres:17", kPostgresFolder},
                                      {"postgres:18", "/var/lib/postgresql"},
                                      {"mongo:8", "/data/db/"},
                                      {"bitnami/postgresql:16", "/bitnami/postgresql"},
                                      {"registry.example/postgres:17", kPostgresFolder},
                                      {"redis:7", "/other"}}) {
    const Service service = postgres(image).volume("shop_data", target);
    start(service);
    ask({service.env("MODE=b")});
    CHECK(refusals() == "");
  }
}

TEST_CASE_FIXTURE(DeployCase, "PostgreSQL keeps its major version") {
  const std::string same_folder = std::string("PGDATA=") + kPostgresFolder;
  start(database("postgres:16.4").on("n1"));
  for (const char* image : {"postgres:16-alpine", "postgres:latest", "pgautoupgrade/pgautoupgrade:17"}) {
    ask({database(image).on("n1").env(same_folder)});
    CHECK(refusals() == "");
  }
  ask({database("postgres").on("n1").env(same_folder)});
  CHECK(notes() == Has{"does not show its version"});
  for (const char* image : {"postgres:17", "timescale/timescaledb:2.17-pg17", "postgres:15"}) {
    ask({database(image).on("n1")});
    CHECK(way_out() == "data:shop_db");
    CHECK(refusals() == Has{"the data of PostgreSQL 16"});
  }
}

TEST_CASE_FIXTURE(DeployCase, "PostgreSQL keeps its PGDATA") {
  const std::string variable = std::string("PGDATA=") + kPostgresFolder;
  start(database().on("n1"));
  ask({database().on("n1").env(variable + "/new")});
  CHECK(way_out() == "data:shop_db");
  start(database("postgres:18").on("n1").env(variable));
  ask({database("postgres:18").on("n1")});
  CHECK(way_out() == "data:shop_db");
}

TEST_CASE_FIXTURE(DeployCase, "a name without its stack frees only one service") {
  for (const std::string stack : {"shop", "test"}) {
    const Service service = Service(stack + "_db", "postgres:17").volume(stack + "_data", kPostgresFolder);
    start(service.on("n2"), {"n2"});
    ask({service.on("n3")});
  }
  request.allowed = {"data:db"};
  CHECK(way_out() == "data:shop_db data:test_db");
  CHECK(notes() == Has{"data:db fits"});
  request.names = {"shop"};
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a task that has moved although the deploy did not expect it is a failure") {
  start(uploads());
  ask({uploads().label("a", "b")});
  Changes changes = plan();
  const Check check{request, swarm, changes};
  store(uploads().label("a", "b"));
  CHECK(data_lost_in(check, read()).empty());
  start(uploads().label("a", "b"), {"n2"});
  const std::vector<Problem> problems = data_lost_in(check, read());
  REQUIRE(problems.size() == 1);
  CHECK(problems[0].message == "shop_web now runs on n2, without the data that it had on n1.");
}

}  // namespace planner::deploy::test::kept_data_test
