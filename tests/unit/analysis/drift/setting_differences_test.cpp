// A stack that runs is written back as a file, which does not differ from it. Then the running service is changed in
// one setting after the other: each change is found, alone, with the options that mend it.
// tests/engines/swarm/snapshot_on_engines runs such options.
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

/// The service has a local volume, so its update is left to the operator.
std::string left_to_operator(const std::string& options) {
  return "it has local data, and an update may start it without that data. Run swarmplan deploy, which checks "
         "this first. Without that check: docker service update " +
         options + " shop_api";
}

Json& service_in(Json& dump) { return dump.back()["Spec"]; }
Json& container_in(Json& dump) { return service_in(dump)["TaskTemplate"]["ContainerSpec"]; }

TEST_CASE("a stack that was written back from a Swarm does not differ from it") {
  CHECK(differences(written_back(), Json::parse(swarm)) == Json::array());
}

TEST_CASE("each setting that differs is found alone, with the options that mend it") {
  struct Change {
    const char* what;
    std::function<void(Json&)> act;
    const char* mend;
  };
  const Change changes[] = {
      {"entrypoint", [](Json& dump) { container_in(dump).erase("Command"); }, "--entrypoint 'sh -c'"},
      {"command", [](Json& dump) { container_in(dump)["Args"] = {"true"}; },
       R"(--args ''\''echo $HOME; exec app '\''\'\'''\''it'\''\'\'''\'''\''\'\'''\''s'\''\'\'''\'''\''')"},
      {"environment PRICE", [](Json& dump) { container_in(dump)["Env"][1] = "PRICE=6"; }, "--env-add 'PRICE=5$'"},
      {"environment EMPTY",
       [](Json& dump) {
         container_in(dump)["Env"] = {"PRICE=5$", "PASSWORD"};
       },
       "--env-add EMPTY="},
      {"environment NEW", [](Json& dump) { container_in(dump)["Env"].push_back("NEW=1"); }, "--env-rm NEW"},
      {"mount /d", [](Json& dump) { container_in(dump)["Mounts"][0]["Source"] = "old"; },
       "--mount-add type=volume,source=shop_data,target=/d,volume-label=com.docker.stack.namespace=shop"},
      {"mount /etc/app", [](Json& dump) { container_in(dump)["Mounts"][1]["ReadOnly"] = false; },
       "--mount-add type=bind,source=/etc/app,target=/etc/app,readonly"},
      {"mount /x",
       [](Json& dump) {
         container_in(dump)["Mounts"].push_back({{"Type", "tmpfs"}, {"Target", "/x"}});
       },
       "--mount-rm /x"},
      {"secret key", [](Json& dump) { container_in(dump)["Secrets"][0]["File"]["Mode"] = 292; },
       "--secret-rm key --secret-add source=key,target=/key,uid=0,gid=0,mode=0400"},
      {"label tier", [](Json& dump) { service_in(dump)["Labels"].erase("tier"); }, "--label-add tier=front"},
      {"container label kind", [](Json& dump) { container_in(dump)["Labels"]["kind"] = "b"; },
       "--container-label-add 'kind=a b'"},
      {"network proxy", [](Json& dump) { service_in(dump)["TaskTemplate"]["Networks"].erase(1); },
       "--network-add name=proxy,alias=api"},
      {"limits",
       [](Json& dump) {
         service_in(dump)["TaskTemplate"]["Resources"]["Limits"] = {{"Pids", 9}};
       },
       "--limit-cpu 1.5 --limit-memory 100M --limit-pids 0"},
      {"reservations", [](Json& dump) { service_in(dump)["TaskTemplate"]["Resources"].erase("Reservations"); },
       "--reserve-memory 8M"},
      {"test of the health check", [](Json& dump) { container_in(dump)["Healthcheck"]["Test"] = {"NONE"}; },
       "--health-cmd 'curl $HOST'"},
      {"health check",
       [](Json& dump) {
         container_in(dump)["Healthcheck"].erase("Interval");
         container_in(dump)["Healthcheck"]["Timeout"] = 1000000;
       },
       "--health-interval 90s --health-timeout 0s"},
      {"restart policy", [](Json& dump) { service_in(dump)["TaskTemplate"].erase("RestartPolicy"); },
       "--restart-condition on-failure --restart-delay 2s --restart-max-attempts 3 --restart-window 60s"},
      {"update policy",
       [](Json& dump) {
         service_in(dump)["UpdateConfig"]["MaxFailureRatio"] = 0.5;
         service_in(dump)["UpdateConfig"]["Order"] = "stop-first";
       },
       "--update-max-failure-ratio 0.25 --update-order start-first"},
      {"logging",
       [](Json& dump) {
         service_in(dump)["TaskTemplate"]["LogDriver"]["Options"] = {{"max-size", "2m"}};
       },
       "--log-driver json-file --log-opt max-size=1m"},
      {"hostname", [](Json& dump) { container_in(dump).erase("Hostname"); }, "--hostname 'api-{{.Task.Slot}}'"},
      {"stop_grace_period", [](Json& dump) { container_in(dump).erase("StopGracePeriod"); }, "--stop-grace-period 60s"},
      {"init", [](Json& dump) { container_in(dump)["Init"] = false; }, "--init=true"},
      {"read_only", [](Json& dump) { container_in(dump)["ReadOnly"] = true; }, "--read-only=false"},
      {"ports", [](Json& dump) { service_in(dump)["EndpointSpec"]["Ports"][0]["PublishedPort"] = 8081; },
       "--publish-rm target=80 --publish-add published=8080,target=80"},
      {"ports", [](Json& dump) { service_in(dump)["EndpointSpec"]["Ports"].erase(1); },
       "--publish-add published=53,target=53,protocol=udp,mode=host"},
  };
  const Asked asked = written_back();
  for (const Change& change : changes) {
    CAPTURE(change.what);
    CAPTURE(change.mend);
    Json dump = Json::parse(swarm);
    change.act(dump);
    const Json found = differences(asked, dump);
    CAPTURE(found.dump());
    REQUIRE(found.size() == 1);
    CHECK(found[0]["what"] == change.what);
    CHECK(found[0]["mend"] == left_to_operator(change.mend));
  }
}

TEST_CASE("settings that no option of docker service update replaces are mended by a deploy") {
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
    CHECK(found[0]["by_hand"] == true);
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
  CHECK(found[0]["mend"] == left_to_operator("--update-parallelism 1"));
}

TEST_CASE("a stack whose services have more than the spec says is not deployed from the spec") {
  Asked asked;
  asked.spec += "[services.api]\nimage = \"api:1\"\nreplicas = 3\n[services.new]\nimage = \"new:1\"\nreplicas = 1\n";
  const Json found = differences(asked, Json::parse(swarm));
  const auto absent = std::ranges::find(found, "shop_new", [](const Json& each) { return each["service"]; });
  REQUIRE(absent != found.end());
  const std::string mend = (*absent)["mend"];
  CAPTURE(mend);
  CHECK(
      mend.starts_with("make the change in the stack as it runs, which swarmplan stack --from-live shop prints, and "
                       "deploy that: the stack of cluster.toml would take the "));
  for (const char* part : {"command", "environment", "mounts", "secrets", " more from shop_api"})
    CHECK_MESSAGE(mend.find(part) != std::string::npos, part);
}

TEST_CASE("a service of which one part needs a deploy is left to the deploy") {
  Json dump = Json::parse(swarm);
  service_in(dump)["TaskTemplate"]["Networks"] = {{{"Target", "net3"}}};
  dump[2] = {{"Name", "old"}, {"Id", "net3"}, {"Driver", "overlay"}, {"IPAM", Json::object()}};  // in place of proxy
  const Json found = differences(written_back(), dump);
  CAPTURE(found.dump());
  REQUIRE(found.size() == 3);
  for (const Json& each : found) CHECK(each["mend"] == "deploy the stack: swarmplan stack cluster.toml prints it");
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
  CHECK(found[0]["mend"] == left_to_operator("--env-add PRICE=7"));
  CHECK(found[1]["mend"] == left_to_operator("--limit-cpu 1"));
  asked.spec.erase(asked.spec.find("ports ="));
  const Json without = differences(asked, dump);
  REQUIRE(without.size() == 1);
  CHECK(without[0]["by_hand"] == true);
  CHECK(without[0]["mend"] ==
        "add them to cluster.toml, or remove them: docker service update --publish-rm "
        "target=53,protocol=udp,mode=host --publish-rm target=80 shop_api");
}

}  // namespace
}  // namespace planner::test::setting_differences_test
