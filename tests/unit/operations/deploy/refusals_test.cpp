// The refusals that are not about data: the right Swarm, nodes, ports, modes and settings that would be dropped.
#include <doctest/doctest.h>

#include "planner/input/stackfile/read_stack.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::refusals_test {

TEST_CASE_FIXTURE(DeployCase, "a spec with the ID of another Swarm is refused") {
  ask({web()});
  request.spec = {"cluster.toml", "another-swarm"};
  CHECK(way_out() == "swarm");
  CHECK(refusals() == Has{"correct swarm_id"});
  request.spec->swarm_id = "this-swarm";
  CHECK(refusals() + notes() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a spec without swarm_id may create services, but not change or remove one") {
  request.spec = {"staging.toml", ""};
  ask({web()});
  CHECK(refusals() == "");
  CHECK(notes() == Has{"swarm_id = \"this-swarm\""});
  start(web());
  CHECK(refusals() == "");
  SUBCASE("a change") { ask({web().env("DB_HOST=staging")}); }
  SUBCASE("a removal") {
    start(Service("shop_old", "web:1"));
    request.prune = true;
  }
  CHECK(way_out() == "swarm");
  CHECK(refusals() == Has{"swarm_id = \"this-swarm\""});
  request.spec.reset();
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "an --allow accepts only the problem that it names") {
  request.spec = {"staging.toml", ""};
  start(web());
  ask({web().image("web:2")});
  for (const std::string allow : {"data:shop_web", "down:web", "new:shop"}) {
    CAPTURE(allow);
    request.allowed = {allow};
    CHECK(way_out() == "swarm");
  }
}

TEST_CASE_FIXTURE(DeployCase, "a problem of its files refuses a stack only if that is deployed") {
  ask({web()}).problems = {{"", "TAG has no value."}};
  ask({Service("blog_web", "web:1")});
  CHECK(refusals() == "- TAG has no value.\n");
  request.names = {"blog"};
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a finding refuses only a harm that the running service does not have already") {
  const Doubt doubt{{"shop_web", "PASSWORD would be deployed as text."}, {{"web", "environment.PASSWORD"}}};
  const Service service = web().env("PASSWORD=${PASSWORD}");
  ask({service}).doubts = {doubt};
  CHECK(refusals() == Has{"as text"});
  start(web().env("PASSWORD=right"));
  CHECK(refusals() == Has{"as text"});
  start(service);
  ask({service.image("web:2").env("PASSWORD_HINT=1"), Service("shop_new", "web:1")}).doubts = {doubt};
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a doubt about a key that only Compose has refuses any change of the service") {
  const Doubt doubt{{"", "The variable PROFILE is not set."}, {{"web", "profiles"}}};
  const Service other("shop_other", "web:1");
  start(web());
  ask({web(), other}).doubts = {doubt};
  CHECK(refusals() == "");
  ask({web().env("A=1"), other}).doubts = {doubt};
  CHECK(refusals() == Has{"PROFILE"});
  ask({other}).doubts = {doubt};
  CHECK(refusals() == "");
  request.prune = true;
  CHECK(refusals() == Has{"PROFILE"});
}

TEST_CASE_FIXTURE(DeployCase, "a service of the same name outside the stack is not taken over") {
  Service stranger = web();
  SUBCASE("in another stack") { stranger = web().label("com.docker.stack.namespace", "other"); }
  SUBCASE("in no stack") { stranger = web().with("Labels", Body::object()); }
  start(stranger);
  ask({web()});
  CHECK(way_out() == "refused");
  CHECK(refusals() == Has{"is not part of the stack shop"});
}

TEST_CASE_FIXTURE(DeployCase, "a service needs a node that meets its constraints") {
  ask({web().on("gone")});
  CHECK(refusals() == Has{"No node that takes tasks meets the constraints of shop_web"});
  ask({web().where("node.labels.edge == true")});
  CHECK(refusals() == Has{"docker node update --label-add edge=true NODE"});
  node("n2")["Spec"]["Labels"]["edge"] = "true";
  CHECK(refusals() == "");
  ask({web().on("gone").replicas(0)});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a service that needs a task is refused while its node is down, drained or paused") {
  start(web().on("n1"));
  ask({web().on("n1").image("web:2")});
  SUBCASE("down") { node("n1")["Status"]["State"] = "down"; }
  SUBCASE("drained") { node("n1")["Spec"]["Availability"] = "drain"; }
  SUBCASE("paused") { node("n1")["Spec"]["Availability"] = "pause"; }
  CHECK(refusals() == Has{"shop_web needs the node n1"});
  CHECK(way_out() == "down:shop_web");
  request.allowed = {"down:web"};
  CHECK(change().is_left_down);
  CHECK(notes() == Has{"docker service update --force --detach shop_web"});
}

TEST_CASE_FIXTURE(DeployCase,
                  "an unchanged service may stay on a paused node, and is not confirmed if it waits for one") {
  start(web().on("n1"));
  ask({web().on("n1")});
  node("n1")["Spec"]["Availability"] = "pause";
  CHECK(refusals() == "");
  end_tasks("shop_web", "failed");
  add_task("shop_web", "pending", "");
  CHECK(refusals() == "");
  REQUIRE(plan().unconfirmed.size() == 1);
  CHECK(plan().unconfirmed.front().allow == std::vector<std::string>{"down:shop_web"});
}

TEST_CASE_FIXTURE(DeployCase, "a limit for each node needs enough nodes") {
  const Service service = web().replicas(3).task("Placement/MaxReplicas", 1);
  ask({service});
  CHECK(refusals() == "");
  ask({service.replicas(4)});
  CHECK(way_out() == "down:shop_web");
  start(service, {"n1", "n2", "n3"});
  node("n3")["Status"]["State"] = "down";
  ask({service.image("web:2")});
  CHECK(refusals() == Has{"reduce the replicas to 2"});
}

TEST_CASE_FIXTURE(DeployCase,
                  "a global service may wait for its label, unless the spec sets it or the service serves") {
  const Service proxy = web().mode("Global").port(80);
  ask({proxy.where("node.labels.edge == true")});
  CHECK(refusals() == "");
  CHECK(notes() == Has{"shop_web has no task"});
  SUBCASE("the spec sets it") { request.spec = {"cluster.toml", "this-swarm", {"edge"}}; }
  SUBCASE("the service serves") { start(proxy, {"n1", "n2", "n3"}); }
  CHECK(refusals() == Has{"No node has the label edge=true"});
}

TEST_CASE_FIXTURE(DeployCase, "a service cannot change its mode") {
  start(web());
  ask({web().mode("Global")});
  CHECK(change().settings == Names{"deploy.mode"});
  CHECK(way_out() == "refused");
  CHECK(refusals() == Has{"docker service rm shop_web"});
}

TEST_CASE_FIXTURE(DeployCase, "only ports in host mode can be shared") {
  store(Service("blog_web", "web:1").replicas(0).port(80, "tcp", "host"));
  for (const Service& service : {web().port(80, "tcp", "host"), web().port(80, "udp"), web().port(81)}) {
    ask({service});
    CHECK(refusals() == "");
  }
  ask({web().port(80)});
  CHECK(way_out() == "refused");
  CHECK(refusals() == Has{"shop_web publishes the port 80/tcp, which blog_web already uses"});
}

TEST_CASE_FIXTURE(DeployCase, "a port is free once an earlier stack or --prune has given it up") {
  request.spec = {"cluster.toml", "this-swarm"};
  start(Service("blog_web", "web:1").port(80));
  ask({Service("blog_web", "web:1")});
  ask({web().port(80)});
  CHECK(refusals() == "");
  request.names = {"shop"};
  CHECK(refusals() == Has{"Free the port first: swarmplan deploy blog"});

  remove("blog_web");
  start(Service("shop_old", "web:1").port(80));
  CHECK(refusals() == Has{"Add --prune"});
  request.prune = true;
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a paused update with start-first can be corrected, but not sent again") {
  const Service service = web().with("UpdateConfig", {{"Parallelism", 1}, {"Order", "start-first"}});
  start(service);
  store(service.env("MODE=typo"));
  add_task("shop_web", "failed");
  set_update("shop_web", "paused");
  ask({service.env("MODE=typo")});
  CHECK(way_out() == "refused");
  CHECK(refusals() == Has{"the same deploy"});
  ask({service.env("MODE=c")});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a setting that the engine would drop is refused") {
  const Service with_volume = web().on("n1").volume("shop_data", "/data");
  for (const Service& service : {with_volume.container("Mounts/0/VolumeOptions/Subpath", "web"),
                                 web().container("Healthcheck/StartInterval", kNanosecondsPerSecond)}) {
    ask({service});
    api_version = "1.51";
    CHECK(refusals() == "");
    api_version = "1.41";
    CHECK(refusals() == Has{"would drop"});
  }
}

TEST_CASE_FIXTURE(DeployCase, "a subpath that the client has dropped is refused") {
  constexpr std::string_view kFile = R"(
services:
  web:
    image: web:1
    volumes: [{type: volume, source: data, target: /data, volume: {subpath: web}}]
volumes: {data: {}}
)";
  ask({web().on("n1").volume("shop_data", "/data")}).written = stackfile::read_stack_file(kFile, "shop.yml").stack;
  CHECK(way_out() == "refused");
  CHECK(refusals() == Has{"Use Docker client 28 or later"});
}

}  // namespace planner::deploy::test::refusals_test
