// What counts as a difference, whether it restarts tasks, and what is then sent.
#include <doctest/doctest.h>

#include "planner/operations/deploy/sending.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::differences_test {
namespace {

Service with_two_mounts() { return web().on("n1").volume("shop_b", "/b").bind("/etc/localtime", "/a", true); }
Service with_mounts_sorted() { return web().on("n1").bind("/etc/localtime", "/a", true).volume("shop_b", "/b"); }

struct Setting {
  std::string name;
  Service changed;
};

}  // namespace

TEST_CASE_FIXTURE(DeployCase, "a deploy creates what is new, and then finds no difference") {
  const std::vector<Recorded> all{object("network", "shop_default"), object("config", "shop_site")};
  const Service service = web().network("shop_default").config("shop_site", "/site").port(80);
  ask({service}, all);
  CHECK(actions() == "create shop_web");
  CHECK(refusals() == "");
  for (const ObjectChange& each : plan().stacks[0].objects) CHECK(each.action == Action::create);
  CHECK(sent()["TaskTemplate"]["ContainerSpec"]["Configs"][0]["ConfigID"] == "id-shop_site");

  for (const Recorded& each : all) create(each);
  start(service);
  CHECK(actions() == "");
  CHECK(refusals() == "");
  for (const ObjectChange& each : plan().stacks[0].objects) CHECK(each.action == Action::none);
}

TEST_CASE_FIXTURE(DeployCase, "the defaults of the engine are no difference") {
  const Body one_at_a_time{{"Parallelism", 1}};
  for (const Service& service :
       {web(), web().with("EndpointSpec/Ports/-", {{"TargetPort", 80}}), web().with("UpdateConfig", one_at_a_time),
        web().with("RollbackConfig", one_at_a_time), web().task("RestartPolicy/Delay", kNanosecondsPerSecond),
        web().container("Privileges/NoNewPrivileges", false), web().mode("Global")}) {
    CAPTURE(service.body);
    start(service);
    ask({service});
    CHECK(actions() == "");
  }
}

TEST_CASE_FIXTURE(DeployCase, "the defaults that docker service update stores are no difference") {
  const Body policy = Body::parse(R"({"Parallelism": 1, "FailureAction": "pause", "Monitor": 5000000000,
                                      "MaxFailureRatio": 0, "Order": "stop-first"})");
  start(web()
            .with("UpdateConfig", policy)
            .with("RollbackConfig", policy)
            .task("RestartPolicy", {{"Condition", "any"}, {"Delay", 5 * kNanosecondsPerSecond}})
            .container("StopGracePeriod", 10 * kNanosecondsPerSecond)
            .container("DNSConfig", Body::object()));
  ask({web()});
  CHECK(actions() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a zero that differs from the default is a difference") {
  start(web());
  ask({web().with("UpdateConfig/Parallelism", 0)});
  CHECK(actions() == "update shop_web: deploy.update_config");
  ask({web().container("StopGracePeriod", 0)});
  CHECK(actions() == "update shop_web, restarts: stop_grace_period");
  ask({web().container("Init", false)});
  CHECK(actions() == "update shop_web, restarts: init");
  ask({web().replicas(0)});
  CHECK(actions() == "update shop_web: deploy.replicas");
}

TEST_CASE_FIXTURE(DeployCase, "an empty variable, label or entrypoint differs from none") {
  start(web().env("A"));
  ask({web().env("A=")});
  CHECK(actions() == "update shop_web, restarts: environment.A");
  ask({web().env("A").label("a", "")});
  CHECK(actions() == "update shop_web: deploy.labels");
  ask({web().env("A").container("Command", {""})});
  CHECK(actions() == "update shop_web, restarts: entrypoint");
}

TEST_CASE_FIXTURE(DeployCase, "the order of mounts, ports and variables is no difference") {
  start(with_mounts_sorted().port(53, "udp").port(53).env("B=1").env("A=1"));
  ask({with_two_mounts().port(53).port(53, "udp").env("A=1").env("B=1")});
  CHECK(actions() == "");
}

TEST_CASE_FIXTURE(DeployCase, "the order of arguments and of placement preferences is a difference") {
  const auto spread = [](const char* label) { return Body{{"Spread", {{"SpreadDescriptor", label}}}}; };
  const Body zone = spread("node.labels.zone"), region = spread("node.labels.region");
  start(web().container("Args", {"a", "b"}).task("Placement/Preferences", {region, zone}));
  ask({web().container("Args", {"b", "a"}).task("Placement/Preferences", {zone, region})});
  CHECK(actions() == "update shop_web, restarts: command, deploy.placement.preferences");
}

TEST_CASE_FIXTURE(DeployCase, "what is sent is the stored spec with only the differing settings") {
  create(object("network", "shop_default"));
  start(with_mounts_sorted().port(53, "udp").port(53).network("shop_default").task("ForceUpdate", 7));
  ask({with_two_mounts().port(53).port(53, "udp").network("shop_default").label("note", "two")});
  CHECK(actions() == "update shop_web: deploy.labels");
  Body expected = stored("shop_web")["Spec"];
  expected["Labels"]["note"] = "two";
  CHECK(sent() == expected);
}

// After an update that only reorders the ports, new tasks still get them in the earlier order.
TEST_CASE_FIXTURE(DeployCase, "unchanged ports are sent in the order that the tasks have") {
  const Body of_tasks = as_stored(web().port(53, "udp").port(53).body)["EndpointSpec"];
  start(web().port(53).port(53, "udp"));
  stored("shop_web")["Endpoint"]["Spec"] = of_tasks;
  ask({web().port(53).port(53, "udp").label("note", "two")});
  CHECK(actions() == "update shop_web: deploy.labels");
  CHECK(sent()["EndpointSpec"] == of_tasks);
}

TEST_CASE_FIXTURE(DeployCase, "a forced update is no difference, and its count is kept") {
  start(web().task("ForceUpdate", 3));
  ask({web()});
  CHECK(actions() == "");
  ask({web().image("web:2")});
  CHECK(sent()["TaskTemplate"]["ForceUpdate"] == 3);
  CHECK(sent()["Labels"]["com.docker.stack.image"] == "web:2");
}

TEST_CASE_FIXTURE(DeployCase, "each setting of a task is named, restarts it, and is unchanged once it is sent") {
  const Setting settings[] = {{"image", web().image("web:2")},
                              {"environment.MODE", web().env("MODE=b")},
                              {"secrets.key", web().secret("shop_key", "key")},
                              {"configs./site", web().config("shop_site", "/site")},
                              {"volumes", web().bind("/etc/localtime", "/time", true)},
                              {"command", web().container("Args", {"work"})},
                              {"user", web().container("User", "70")},
                              {"labels", web().container("Labels/a", "b")},
                              {"healthcheck", web().container("Healthcheck/Test", {"NONE"})},
                              {"logging", web().task("LogDriver/Name", "local")},
                              {"networks", web().network("shop_back")},
                              {"ports", web().port(80)},
                              {"deploy.endpoint_mode", web().with("EndpointSpec/Mode", "dnsrr")},
                              {"deploy.restart_policy", web().restart("on-failure")},
                              {"deploy.resources.limits", web().task("Resources/Limits/MemoryBytes", 1 << 30)},
                              {"deploy.placement.constraints", web().on("n2")}};
  create(object("network", "shop_back"));
  for (const Setting& setting : settings) {
    CAPTURE(setting.name);
    start(web());
    ask({setting.changed});
    CHECK(actions() == "update shop_web, restarts: " + setting.name);
    Service updated = web();
    updated.body = sent();
    start(updated, {"n2"});
    CHECK(actions() == "");
    ask({web()});
    CHECK(change().settings == Names{setting.name});
  }
}

TEST_CASE_FIXTURE(DeployCase, "these settings restart no task") {
  const Setting settings[] = {{"deploy.replicas", web().replicas(3)},
                              {"deploy.labels", web().label("a", "b")},
                              {"deploy.update_config", web().with("UpdateConfig", {{"Parallelism", 2}})},
                              {"deploy.rollback_config", web().with("RollbackConfig", {{"Parallelism", 2}})},
                              {"deploy.placement.constraints", web().on("n1")},
                              {"deploy.placement.max_replicas_per_node", web().task("Placement/MaxReplicas", 1)}};
  start(web());
  for (const Setting& setting : settings) {
    ask({setting.changed});
    CHECK(actions() == "update shop_web: " + setting.name);
  }
}

TEST_CASE_FIXTURE(DeployCase, "a field that swarmplan does not know counts, and is named by its path") {
  start(web());
  ask({web().container("Future/Level", 2)});
  CHECK(actions() == "update shop_web, restarts: TaskTemplate.ContainerSpec.Future.Level");
  CHECK(sent()["TaskTemplate"]["ContainerSpec"]["Future"]["Level"] == 2);

  start(web().container("Groups", {"audio"}));
  ask({web()});
  CHECK(actions() == "update shop_web, restarts: TaskTemplate.ContainerSpec.Groups");
  CHECK_FALSE(sent()["TaskTemplate"]["ContainerSpec"].contains("Groups"));
}

TEST_CASE_FIXTURE(DeployCase, "a change by hand is named and undone") {
  start(web().replicas(4).env("DEBUG=1").container("Image", "web:7"));
  ask({web().replicas(2)});
  CHECK(actions() == "update shop_web, restarts: image, deploy.replicas, environment.DEBUG");
  const Body spec = sent();
  CHECK(spec["TaskTemplate"]["ContainerSpec"]["Image"] == built("web:1"));
  CHECK_FALSE(spec["TaskTemplate"]["ContainerSpec"].contains("Env"));
  CHECK(spec["Mode"]["Replicated"]["Replicas"] == 2);
}

TEST_CASE_FIXTURE(DeployCase, "another spelling of the image is no difference") {
  start(web().image("nginx").container("Image", "nginx:latest"));
  for (const char* image : {"nginx", "nginx:latest", "docker.io/library/nginx:latest"}) {
    ask({web().image(image)});
    CHECK(actions() == "");
  }
}

TEST_CASE_FIXTURE(DeployCase, "new ports reach a task whose placement is older than that of its service") {
  start(web());
  ask({web().port(80)});
  CHECK(sent()["TaskTemplate"]["ForceUpdate"] == 0);
  store(web().on("n1"));
  ask({web().on("n1").port(80)});
  CHECK(sent()["TaskTemplate"]["ForceUpdate"] == 1);
}

TEST_CASE_FIXTURE(DeployCase, "an update in progress is awaited if it is the requested one, and otherwise replaced") {
  start(web().replicas(2), {"n1", "n2"});
  store(web().replicas(2).image("web:2"));
  set_update("shop_web", "updating");
  ask({web().replicas(2).image("web:2")});
  CHECK(actions() == "");
  ask({web().replicas(2)});
  CHECK(actions() == "update shop_web, restarts: image");
  CHECK(refusals() == "");
  CHECK(notes() == Has{"interrupts an update of shop_web"});
}

TEST_CASE_FIXTURE(DeployCase, "a version that Swarm is rolling back is not sent again") {
  start(web());
  start(web().image("web:2"));
  end_tasks("shop_web", "failed");
  store(web()).erase("PreviousSpec");
  set_update("shop_web", "rollback_started");
  ask({web().image("web:2")});
  CHECK(actions() == "");
  ask({web().image("web:3")});
  CHECK(change().action == Action::update);

  add_task("shop_web", "running");
  set_update("shop_web", "rollback_completed");
  ask({web()});
  CHECK(actions() == "");
  ask({web().image("web:2")});
  CHECK(actions() == "update shop_web, restarts: image");
}

TEST_CASE_FIXTURE(DeployCase, "after a refused update, the spec shows whether it may be sent again") {
  const auto state_now = [&](const ServiceChange& compared) {
    return reread_service(compared, stored("shop_web").dump(), {}).state;
  };
  start(web());
  ask({web().image("web:2")});
  const ServiceChange& compared = change();
  stored("shop_web")["Version"]["Index"] = 99;
  CHECK(state_now(compared) == Reread::State::as_compared);
  CHECK(reread_service(compared, stored("shop_web").dump(), {}).version == 99);
  store(web().image("web:2"));
  CHECK(state_now(compared) == Reread::State::as_sent);
  store(web().image("web:3"));
  CHECK(state_now(compared) == Reread::State::changed);
}

}  // namespace planner::deploy::test::differences_test
