// Services that run once: what the conversion writes, and what the rules, the verdict and `drift` make of them.
#include <doctest/doctest.h>

#include <algorithm>

#include "tests/support/docker_client.hpp"
#include "tests/support/given_stack.hpp"
#include "tests/support/yaml_at.hpp"

namespace cli::test::single_run_test {
namespace {

using nlohmann::json;

const std::string kLabel = "labels: [swarmplan.once=true]";
const std::string kJob = "deploy: {mode: replicated-job}";
const std::string kWaits = "  web: {image: 'web:1', depends_on: {task: {condition: service_completed_successfully}}}\n";

/// The stack shop has the service `task` with these keys.
struct Shop : GivenStack {
  explicit Shop(const std::string& keys, int managers = 3, const std::string& others = "", const char* kind = "compose")
      : GivenStack("") {
    folder.write("shop.yml", "services:\n  task: {image: 'shop:1', " + keys + "}\n" + others);
    folder.write("cluster.toml", "[cluster]\nplace_labels = false\n[fra]\na = { managers = " +
                                     std::to_string(managers) + " }\n[stacks.shop]\n" + kind + " = 'shop.yml'\n");
  }

  std::string deploy(const std::string& path) const {
    const Outcome printed = run({"stack", "cluster.toml"});
    REQUIRE_MESSAGE(printed.code == 0, printed.err);
    return planner::test::yaml_at(planner::test::parsed(printed.out), "services.task.deploy." + path);
  }

  bool has_label() const { return has(run({"stack", "cluster.toml"}).out, "swarmplan.once"); }
  bool warns() const { return has(words({"lint", "cluster.toml"}), "job-may-run-twice"); }

  /// Returns whether the mode or the replicas of a running shop_task differ, if it has this mode and this restart
  /// condition.
  Names drift(const std::string& mode, const std::string& condition) const {
    json swarm = json::parse(R"([
      { "ID": "m1", "Spec": { "Role": "manager", "Availability": "active" }, "Description": { "Hostname": "m1" },
        "Status": { "State": "ready" }, "ManagerStatus": { "Leader": true, "Reachability": "reachable" } },
      { "ID": "s1", "Spec": { "Name": "shop_task", "Labels": { "com.docker.stack.namespace": "shop" },
        "TaskTemplate": { "ContainerSpec": { "Image": "shop:1" }, "Networks": [{ "Target": "n1" }] } } },
      { "Name": "shop_default", "Id": "n1", "Driver": "overlay", "IPAM": {} }])");
    swarm[1]["Spec"]["Mode"] = json::parse(mode);
    swarm[1]["Spec"]["TaskTemplate"]["RestartPolicy"]["Condition"] = condition;
    folder.write("swarm.json", swarm.dump());
    const json answer = json_of({"drift", "cluster.toml", "swarm.json"});
    Names settings;
    for (const json& each : answer["differences"])
      if (each.value("what", "") == "mode" || each.value("what", "") == "replicas") settings.push_back(each["what"]);
    return settings;
  }
};

}  // namespace

TEST_CASE("a job mode, a service that waits, and the label each give a service that runs once") {
  for (const auto& [keys, others] :
       {std::pair<std::string, std::string>{kJob, ""}, {"restart: always", kWaits}, {"deploy: {" + kLabel + "}", ""}}) {
    const Shop shop(keys, 3, others);
    INFO(read_file("shop.yml"));
    CHECK(shop.has_label());
    CHECK(shop.deploy("mode") == "replicated");
    CHECK(shop.deploy("restart_policy.condition") == "none");
    CHECK(shop.deploy("update_config.failure_action") == "continue");
    CHECK_FALSE(shop.warns());
    CHECK_FALSE(has(Shop::words({"lint", "cluster.toml"}), "replica-not-replaced"));
    const json parts = Shop::application({"cluster.toml"})["parts"];
    for (const json& part : parts) CHECK(part["id"] != "shop_task");
  }
}

TEST_CASE("a service of the spec runs once if it has the label") {
  const Shop shop("");
  shop.folder.write("cluster.toml",
                    "[fra]\na = { managers = 1 }\n[services.task]\nimage = 'shop:1'\n"
                    "labels = { 'swarmplan.once' = 'true' }\n");
  CHECK(shop.deploy("restart_policy.condition") == "none");
}

TEST_CASE("a failed run is repeated only as often as the user allows") {
  const auto policy = [](const std::string& written) {
    return Shop("deploy: {mode: replicated-job, restart_policy: {" + written + "}}", 1).deploy("restart_policy");
  };
  CHECK(policy("condition: on-failure") == policy("condition: none"));
  CHECK(policy("condition: any") == policy("condition: none"));
  CHECK(has(policy("condition: none, max_attempts: 3"), "none"));
  const std::string limited = policy("condition: on-failure, max_attempts: 3");
  CHECK(has(limited, "on-failure"));
  CHECK(has(limited, "3"));
  CHECK(policy("max_attempts: 3, window: 10s") == limited);
}

TEST_CASE("a service that runs once is never rolled back, whatever its file says") {
  const Shop shop("deploy: {" + kLabel + ", update_config: {failure_action: rollback}}");
  CHECK(shop.deploy("update_config.failure_action") == "continue");
}

TEST_CASE("a job keeps its mode with one manager, and gets a warning where it keeps it with several") {
  CHECK(Shop(kJob, 1).deploy("mode") == "replicated-job");
  CHECK(Shop(kJob, 1).deploy("update_config") == "(none)");
  CHECK_FALSE(Shop(kJob, 1).warns());
  CHECK_FALSE(Shop(kJob, 1, "", "files").warns());
  CHECK(Shop(kJob, 3, "", "files").warns());
  for (const char* keys : {"deploy: {mode: global-job}", "deploy: {mode: replicated-job, replicas: 2}"}) {
    const Shop shop(keys);
    CHECK(shop.deploy("mode").ends_with("-job"));
    CHECK(shop.warns());
  }
}

TEST_CASE("another service that may end keeps its restart policy, and only a port or a check gives it a rollback") {
  for (const std::string condition : {"none", "on-failure"}) {
    const std::string policy = "deploy: {restart_policy: {condition: " + condition + "}}";
    const auto action = [&](const std::string& more) {
      return Shop(policy + more).deploy("update_config.failure_action");
    };
    CHECK(action("") == "continue");
    CHECK(action(", ports: ['80:80']") == "rollback");
    CHECK(action(", healthcheck: {test: [CMD, alive]}") == "rollback");
    const Shop named_like_job(policy + ", command: [migrate]");
    CHECK_FALSE(named_like_job.has_label());
    CHECK(named_like_job.deploy("restart_policy.condition") == condition);
  }
  CHECK(Shop("command: [migrate]").deploy("update_config.failure_action") == "rollback");
}

TEST_CASE("a running job is no drift from the service that it is converted into" * doctest::skip(lacks_client())) {
  const std::string job = R"({"ReplicatedJob": {"MaxConcurrent": 1, "TotalCompletions": 1}})";
  CHECK(Shop(kJob).drift(job, "on-failure") == Names{});
  CHECK(Shop("restart: 'no'", 3, "").drift(job, "none") == Names{"mode"});
}

TEST_CASE("the replicas that a scheduler has set are no drift" * doctest::skip(lacks_client())) {
  const std::string one = R"({"Replicated": {"Replicas": 1}})";
  const std::string off = "deploy: {replicas: 0, restart_policy: {condition: none}";
  CHECK(std::ranges::count(Shop(off + ", labels: [swarmplan.scheduled=true]}").drift(one, "none"), "replicas") == 0);
  CHECK(Shop(off + "}").drift(one, "none") == Names{"replicas"});
  CHECK(Shop("deploy: {replicas: 0}").drift(one, "any") == Names{"replicas"});
}

}  // namespace cli::test::single_run_test
