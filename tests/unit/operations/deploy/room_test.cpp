// Whether the nodes can take the new tasks. tests/engines/operation/foreseen_cases.py shows that Swarm agrees.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::room_test {
namespace {

constexpr std::int64_t kGiB = 1 << 30;

Service reserving(const Service& service, int gibibytes) {
  return service.task("Resources/Reservations/MemoryBytes", gibibytes * kGiB);
}

/// Each node has 4 GiB.
struct Sized : DeployCase {
  Sized() {
    for (auto& [name, json] : nodes) {
      json["Description"]["Resources"] = {{"MemoryBytes", 4 * kGiB}};
      json["Description"]["Engine"]["Plugins"] = Body::array({{{"Type", "Log"}, {"Name", "json-file"}}});
    }
  }
};

}  // namespace

TEST_CASE_FIXTURE(Sized, "with start-first, added replicas take the room that the update needs") {
  const Service with_port = web().port(80, "tcp", "host");
  start(with_port.replicas(2), {"n1", "n2"});
  const Service next = with_port.image("web:2").with("UpdateConfig/Order", "start-first");
  ask({next.replicas(2)});
  CHECK(refusals() == "");
  ask({next.replicas(3)});
  CHECK(refusals() == Has{"a new task has no room beside the old ones"});
}

TEST_CASE_FIXTURE(Sized, "a drained manager does not hide why the other nodes are too few") {
  node("n3")["Spec"]["Availability"] = "drain";
  ask({web().port(80, "tcp", "host").replicas(3)});
  CHECK(refusals() == Has{"only 2 of the 3 tasks of shop_web: only one task on a node can have the host port 80/tcp"});
}

TEST_CASE_FIXTURE(Sized, "a release that no node can run is refused, with the reason") {
  start(web());
  std::string reason;
  SUBCASE("for its platform") {
    for (auto& [name, json] : nodes) json["Description"]["Platform"]["Architecture"] = "aarch64";
    ask({web().image("web:2")});
    reason = "web:2 is built for linux/amd64, and not for linux/arm64";
  }
  SUBCASE("for its log driver") {
    ask({web().task("LogDriver/Name", "loki")});
    reason = "the log plugin loki is missing";
  }
  SUBCASE("for its volume driver") {
    ask({web().volume("shop_files", "/files", {{"Name", "rexray"}})});
    reason = "the volume plugin rexray is missing";
  }
  SUBCASE("for its reservation") {
    ask({reserving(web(), 5)});
    reason = "each task reserves 5.0 GiB of memory, and a node has at most 4.0 GiB free";
  }
  CHECK(refusals() == Has{"No node can run shop_web: " + reason});
  CHECK(way_out() == "down:shop_web");
}

TEST_CASE_FIXTURE(Sized, "a plugin counts with the tag latest, and one node with it is enough") {
  node("n2")["Description"]["Engine"]["Plugins"].push_back({{"Type", "Log"}, {"Name", "loki:latest"}});
  ask({web().task("LogDriver/Name", "loki")});
  CHECK(refusals() == "");
  ask({web().task("LogDriver/Name", "loki").mode("Global")});
  CHECK(refusals() == Has{"shop_web is global, but cannot run on n1 or n3"});
}

TEST_CASE_FIXTURE(Sized, "what the old tasks hold is free with stop-first, and not with start-first") {
  Service full = web().replicas(3);
  SUBCASE("memory") { full = reserving(full, 3); }
  SUBCASE("a host port") { full = full.port(80, "tcp", "host"); }
  SUBCASE("the limit for each node") { full = full.task("Placement/MaxReplicas", 1); }
  start(full, {"n1", "n2", "n3"});
  ask({full.image("web:2")});
  CHECK(refusals() == "");
  ask({full.image("web:2").with("UpdateConfig/Order", "start-first")});
  CHECK(refusals() == Has{"a new task has no room beside the old ones"});
  ask({full.replicas(4)});
  CHECK(refusals() == Has{"The nodes can take only 3 of the 4 tasks of shop_web"});
  node("n3")["Status"]["State"] = "down";
  ask({full.image("web:2")});
  CHECK(refusals() == Has{"needs the node n3"});
}

TEST_CASE_FIXTURE(Sized, "services share the room, and one may take what another gives up") {
  const Service api = Service("shop_api", "api:1").on("n1"), own = web().on("n1");
  ask({reserving(api, 3), reserving(own, 2)});
  CHECK(way_out() == "down:shop_web");
  start(reserving(own, 3));
  ask({reserving(api, 3), reserving(own, 3).image("web:2")});
  CHECK(way_out() == "down:shop_api");
  ask({reserving(api, 3), reserving(own, 1)});
  CHECK(refusals() == "");
  request.prune = true;
  ask({reserving(api, 3)});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(Sized, "an unchanged service on a node that is down holds back no release") {
  start(web());
  start(database().on("n3"), {"n3"});
  node("n3")["Status"]["State"] = "down";
  end_tasks("shop_db", "shutdown");
  add_task("shop_db", "pending", "");
  ask({web().image("web:2"), database().on("n3")});
  CHECK(refusals() == "");
  CHECK(actions() == "update shop_web, restarts: image");
  CHECK(change("shop_db").is_left_down);
  CHECK(unconfirmed() == Has{"shop_db needs the node n3"});
  request.allowed = {"down:db"};
  CHECK(unconfirmed() == "");
}

TEST_CASE_FIXTURE(Sized, "a pin that the spec has moved is named, with the command that moves it") {
  request.spec = {.file = "cluster.toml", .swarm_id = "this-swarm", .pins = {{"db=true", "n2"}}};
  node("n3")["Spec"]["Labels"]["db"] = "true";
  node("n3")["Status"]["State"] = "down";
  ask({database().where("node.labels.db == true")});
  CHECK(refusals() ==
        Has{"cluster.toml gives db=true to n2, but n3 has it.\n    Move the label first: swarmplan labels --apply"});
}

}  // namespace planner::deploy::test::room_test
