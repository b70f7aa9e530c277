// A stack that runs is written back as a file, which does not differ from it. Then the running service is changed in
// one setting after the other: each change is found, alone.
#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>
#include <regex>

#include "planner/commands/pipeline/compare_swarm.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"

namespace planner::test::setting_differences_test {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::string_view swarm = R"([
{ "ID": "m1", "Spec": { "Role": "manager", "Availability": "active" }, "Description": { "Hostname": "m1" },
  "Status": { "State": "ready", "Addr": "10.1.0.1" }, "ManagerStatus": { "Leader": true, "Reachability": "reachable" } },
{ "Name": "shop_default", "Id": "net1", "Driver": "overlay", "Labels": { "com.docker.stack.namespace": "shop" }, "IPAM": {} },
{ "Name": "proxy", "Id": "net2", "Driver": "overlay", "IPAM": {} },
{ "ID": "c1", "Spec": { "Name": "key", "Labels": {} } },
{ "ID": "s1", "Spec": {
  "Name": "shop_api", "Labels": { "com.docker.stack.namespace": "shop", "com.docker.stack.image": "api:1", "tier": "front" },
  "TaskTemplate": {
    "ContainerSpec": {
      "Image": "api:1", "Labels": { "com.docker.stack.namespace": "shop", "kind": "a b" },
      "Command": [ "sh", "-c" ], "Args": [ "echo $HOME; exec app 'it''s'" ], "Env": [ "EMPTY=", "PRICE=5$", "PASSWORD" ],
      "Mounts": [ { "Type": "volume", "Source": "shop_data", "Target": "/d",
                    "VolumeOptions": { "Labels": { "com.docker.stack.namespace": "shop" } } },
                  { "Type": "bind", "Source": "/etc/app", "Target": "/etc/app", "ReadOnly": true },
                  { "Type": "tmpfs", "Target": "/tmp" } ],
      "Healthcheck": { "Test": [ "CMD-SHELL", "curl $HOST" ], "Interval": 90000000000, "Retries": 2 },
      "Hostname": "api-{{.Task.Slot}}", "User": "1:2", "Dir": "/w", "StopSignal": "SIGINT", "Init": true,
      "StopGracePeriod": 60000000000, "CapabilityAdd": [ "CAP_NET_ADMIN" ], "Hosts": [ "10.0.0.1 db" ],
      "DNSConfig": { "Nameservers": [ "1.1.1.1" ] }, "Sysctls": { "net.core.somaxconn": "1024" },
      "Ulimits": [ { "Name": "nofile", "Soft": 1000, "Hard": 2000 } ],
      "Secrets": [ { "File": { "Name": "/key", "UID": "0", "GID": "0", "Mode": 256 }, "SecretID": "c1", "SecretName": "key" } ] },
    "RestartPolicy": { "Condition": "on-failure", "Delay": 2000000000, "MaxAttempts": 3, "Window": 60000000000 },
    "LogDriver": { "Name": "json-file", "Options": { "max-size": "1m" } },
    "Resources": { "Limits": { "NanoCPUs": 1500000000, "MemoryBytes": 104857600 }, "Reservations": { "MemoryBytes": 8388608 } },
    "Placement": { "Constraints": [ "node.role == manager" ],
      "Preferences": [ { "Spread": { "SpreadDescriptor": "node.labels.zone" } } ] },
    "Networks": [ { "Target": "net1", "Aliases": [ "api" ] }, { "Target": "net2", "Aliases": [ "api" ] } ] },
  "Mode": { "Replicated": { "Replicas": 3 } },
  "UpdateConfig": { "Parallelism": 2, "Delay": 1000000000, "FailureAction": "pause", "MaxFailureRatio": 0.25, "Order": "start-first" },
  "EndpointSpec": { "Mode": "vip", "Ports": [
    { "Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "ingress" },
    { "Protocol": "udp", "TargetPort": 53, "PublishedPort": 53, "PublishMode": "host" } ] } } }
])";

struct Asked {
  std::string spec = "[cluster]\nname = \"shop\"\nplace_labels = false\n[fra]\na = { managers = 1 }\n";
  std::string stack = {};  // a compose file, if the spec names one
};

/// The differences of services.
Json differences(const Asked& asked, const Json& dump) {
  model::InputFiles files;
  files.read = [&](const std::string&) { return model::FileReading{asked.stack, ""}; };
  const pipeline::DriftAnswer answer =
      pipeline::find_drift({"cluster.toml", asked.spec}, {"swarm.json", dump.dump()}, "json", files);
  for (const text::Finding& finding : answer.findings) FAIL_CHECK(finding.message);
  if (!answer.findings.empty()) return {};
  const Json answered = Json::parse(answer.content);
  Json found = Json::array();
  for (const Json& each : answered["differences"])
    if (each["kind"] == "service") found.push_back(each);
  return found;
}

Asked written_back() {
  const pipeline::WrittenStack stack = pipeline::write_live_stack(swarm, "swarm.json", "shop");
  REQUIRE(stack.findings.empty());
  Asked asked;
  asked.spec += "[stack]\ncompose = \"shop.yml\"\n";
  asked.stack = stack.content;
  return asked;
}

constexpr const char* kDeploy = "swarmplan deploy shop_api";

Json& service_in(Json& dump) { return dump.back()["Spec"]; }
Json& container_in(Json& dump) { return service_in(dump)["TaskTemplate"]["ContainerSpec"]; }

TEST_CASE("a stack that was written back from a Swarm does not differ from it") {
  CHECK(differences(written_back(), Json::parse(swarm)) == Json::array());
}

TEST_CASE("each setting that differs is found alone") {
  struct Change {
    const char* what;
    std::function<void(Json&)> act;
  };
  const Change changes[] = {
      {"entrypoint", [](Json& dump) { container_in(dump).erase("Command"); }},
      {"command", [](Json& dump) { container_in(dump)["Args"] = {"true"}; }},
      {"environment PRICE", [](Json& dump) { container_in(dump)["Env"][1] = "PRICE=6"; }},
      {"environment EMPTY",
       [](Json& dump) {
         container_in(dump)["Env"] = {"PRICE=5$", "PASSWORD"};
       }},
      {"environment NEW", [](Json& dump) { container_in(dump)["Env"].push_back("NEW=1"); }},
      {"mount /d", [](Json& dump) { container_in(dump)["Mounts"][0]["Source"] = "old"; }},
      {"mount /etc/app", [](Json& dump) { container_in(dump)["Mounts"][1]["ReadOnly"] = false; }},
      {"mount /x",
       [](Json& dump) {
         container_in(dump)["Mounts"].push_back({{"Type", "tmpfs"}, {"Target", "/x"}});
       }},
      {"secret key", [](Json& dump) { container_in(dump)["Secrets"][0]["File"]["Mode"] = 292; }},
      {"label tier", [](Json& dump) { service_in(dump)["Labels"].erase("tier"); }},
      {"container label kind", [](Json& dump) { container_in(dump)["Labels"]["kind"] = "b"; }},
      {"network proxy", [](Json& dump) { service_in(dump)["TaskTemplate"]["Networks"].erase(1); }},
      {"limits",
       [](Json& dump) {
         service_in(dump)["TaskTemplate"]["Resources"]["Limits"] = {{"Pids", 9}};
       }},
      {"reservations", [](Json& dump) { service_in(dump)["TaskTemplate"]["Resources"].erase("Reservations"); }},
      {"test of the health check", [](Json& dump) { container_in(dump)["Healthcheck"]["Test"] = {"NONE"}; }},
      {"health check",
       [](Json& dump) {
         container_in(dump)["Healthcheck"].erase("Interval");
         container_in(dump)["Healthcheck"]["Timeout"] = 1000000;
       }},
      {"restart policy", [](Json& dump) { service_in(dump)["TaskTemplate"].erase("RestartPolicy"); }},
      {"update policy",
       [](Json& dump) {
         service_in(dump)["UpdateConfig"]["MaxFailureRatio"] = 0.5;
         service_in(dump)["UpdateConfig"]["Order"] = "stop-first";
       }},
      {"logging",
       [](Json& dump) {
         service_in(dump)["TaskTemplate"]["LogDriver"]["Options"] = {{"max-size", "2m"}};
       }},
      {"hostname", [](Json& dump) { container_in(dump).erase("Hostname"); }},
      {"stop_grace_period", [](Json& dump) { container_in(dump).erase("StopGracePeriod"); }},
      {"init", [](Json& dump) { container_in(dump)["Init"] = false; }},
      {"read_only", [](Json& dump) { container_in(dump)["ReadOnly"] = true; }},
      {"ports", [](Json& dump) { service_in(dump)["EndpointSpec"]["Ports"][0]["PublishedPort"] = 8081; }},
      {"ports", [](Json& dump) { service_in(dump)["EndpointSpec"]["Ports"].erase(1); }},
  };
  const Asked asked = written_back();
  for (const Change& change : changes) {
    CAPTURE(change.what);
    Json dump = Json::parse(swarm);
    change.act(dump);
    const Json found = differences(asked, dump);
    CAPTURE(found.dump());
    REQUIRE(found.size() == 1);
    CHECK(found[0]["what"] == change.what);
    CHECK(found[0]["mend"] == kDeploy);
  }
}

TEST_CASE("each list of plain settings that differs is found alone") {
  const std::pair<const char*, std::function<void(Json&)>> changes[] = {
      {"cap_add", [](Json& container) { container.erase("CapabilityAdd"); }},
      {"dns", [](Json& container) { container["DNSConfig"]["Nameservers"] = {"9.9.9.9"}; }},
      {"extra_hosts", [](Json& container) { container["Hosts"].push_back("10.0.0.2 cache"); }},
      {"sysctls", [](Json& container) { container["Sysctls"]["net.core.somaxconn"] = "1"; }},
      {"ulimits", [](Json& container) { container["Ulimits"][0]["Hard"] = 3000; }},
  };
  for (const auto& change : changes) {
    const std::string what = change.first;
    CAPTURE(what);
    Json dump = Json::parse(swarm);
    change.second(container_in(dump));
    const Json found = differences(written_back(), dump);
    CAPTURE(found.dump());
    REQUIRE(found.size() == 1);
    CHECK(found[0]["what"] == what);
    CHECK(found[0]["mend"] == kDeploy);
  }
}

TEST_CASE("where a compose file says nothing of updates, Swarm's defaults and those of the printed stack are right") {
  Asked asked = written_back();
  asked.stack = std::regex_replace(asked.stack, std::regex("      update_config:\n(        .*\n)+"), "");
  REQUIRE(asked.stack.find("update_config") == std::string::npos);
  Json dump = Json::parse(swarm);
  const auto policy = [&](const Json& update, const Json& rollback) {
    service_in(dump)["UpdateConfig"] = update;
    service_in(dump)["RollbackConfig"] = rollback;
    return differences(asked, dump);
  };
  const Json none = Json::object();
  CHECK(policy(none, none) == Json::array());
  CHECK(policy({{"Parallelism", 1}, {"Delay", 10000000000}, {"FailureAction", "rollback"}, {"Monitor", 30000000000}},
               {{"Parallelism", 1}, {"FailureAction", "pause"}, {"Monitor", 30000000000}}) == Json::array());
  const Json found = policy({{"Parallelism", 5}}, none);
  REQUIRE(found.size() == 1);
  CHECK(found[0]["planned"] == "parallelism 1");
}

TEST_CASE("a service that has more than the spec says is not deployed from the spec") {
  Asked asked;
  asked.spec += "[services.api]\nimage = \"api:1\"\nreplicas = 3\n[services.new]\nimage = \"new:1\"\nreplicas = 1\n";
  const Json found = differences(asked, Json::parse(swarm));
  const auto absent = std::ranges::find(found, "shop_new", [](const Json& each) { return each["service"]; });
  REQUIRE(absent != found.end());
  CHECK((*absent)["mend"] == "swarmplan deploy shop_new");
  REQUIRE(found.back()["service"] == "shop_api");
  const std::string mend = found.back()["mend"];
  CAPTURE(mend);
  for (const char* part : {"a deploy would remove its ", "command", "environment", "mounts",
                           " more, which cluster.toml omits", "swarmplan stack --from-live shop"})
    CHECK_MESSAGE(mend.find(part) != std::string::npos, part);
}

TEST_CASE("all differences of a service have the same deploy") {
  Json dump = Json::parse(swarm);
  service_in(dump)["TaskTemplate"]["Networks"] = {{{"Target", "net3"}}};
  dump[2] = {{"Name", "old"}, {"Id", "net3"}, {"Driver", "overlay"}, {"IPAM", Json::object()}};  // in place of proxy
  const Json found = differences(written_back(), dump);
  CAPTURE(found.dump());
  REQUIRE(found.size() == 3);
  for (const Json& each : found) CHECK(each["mend"] == kDeploy);
}

TEST_CASE("a service in the spec is compared in what the spec says, and in its ports and reservations") {
  Asked asked;
  asked.spec += R"([services.api]
image = "api:1"
on = "manager"
where = "node.role == manager"
spread = ["zone"]
replicas = 3
reserve = { memory = "8MiB" }
ports = ["8080:80", { target = 53, published = 53, protocol = "udp", mode = "host" }]
)";
  Json dump = Json::parse(swarm);
  CHECK(differences(asked, dump) == Json::array());
  asked.spec += "env = { PRICE = \"7\", PASSWORD = \"not in the dump\" }\nlimit = { cpus = 1 }\n";
  const Json found = differences(asked, dump);
  CAPTURE(found.dump());
  REQUIRE(found.size() == 2);
  CHECK(found[0]["what"] == "environment PRICE");
  CHECK(found[1]["planned"] == "cpu 1");
  asked.spec.erase(asked.spec.find("ports ="));
  const Json without = differences(asked, dump);
  REQUIRE(without.size() == 1);
  CHECK(without[0]["by_hand"] == true);
  CHECK(without[0]["what"] == "ports");
  CHECK(without[0]["mend"].get<std::string>().starts_with("a deploy would remove its "));
}

TEST_CASE("no command is proposed that would run a finished job again") {
  for (const char* mode :
       {R"({"ReplicatedJob": {"MaxConcurrent": 1, "TotalCompletions": 1}})", R"({"Replicated": {"Replicas": 1}})"}) {
    Asked asked;
    asked.spec += "[stacks.shop]\nfiles = \"shop.yml\"\n";
    Json dump = Json::parse(swarm);
    service_in(dump)["Mode"] = Json::parse(mode);
    service_in(dump)["Labels"]["swarmplan.once"] = "true";
    asked.stack = "services: {api: {image: 'api:0', deploy: {mode: replicated-job}}}\n";
    const Json found = differences(asked, dump);
    CHECK(std::ranges::count(found, "image", [](const Json& each) { return each["what"]; }) == 1);
    for (const Json& each : found) {
      CHECK(each["by_hand"] == true);
      CHECK(each["mend"] == "it runs once, and any change runs it again. After a rollback, leave it as it is");
    }
  }
}

}  // namespace
}  // namespace planner::test::setting_differences_test
