// What a snapshot keeps, what it leaves out, and that it can be read back.
#include "planner/output/report/json/snapshot_json.hpp"

#include <doctest/doctest.h>

#include "planner/analysis/capacity/overlay_networks.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "tests/support/dumps.hpp"

namespace planner::test::snapshot_json_test {
namespace {

// As docker prints them, shortened.
constexpr std::string_view service = R"([{
  "ID": "s1", "Version": { "Index": 5 },
  "Spec": {
    "Name": "shop_api", "Labels": { "com.docker.stack.namespace": "shop" },
    "TaskTemplate": {
      "ContainerSpec": {
        "Image": "api:1", "Env": [ "PASSWORD=hidden", "EMPTY" ],
        "Mounts": [ { "Type": "volume", "Source": "d", "Target": "/d",
                      "VolumeOptions": { "DriverConfig": { "Name": "local", "Options": { "o": "password=hidden" } } } } ]
      },
      "Resources": { "Reservations": { "NanoCPUs": 500000000, "MemoryBytes": 8388608,
        "GenericResources": [ { "DiscreteResourceSpec": { "Kind": "SSD", "Value": 2 } } ] } },
      "RestartPolicy": { "Condition": "any", "MaxAttempts": 3 },
      "Placement": { "Constraints": [ "node.role==worker" ], "MaxReplicas": 2,
        "Preferences": [ { "Spread": { "SpreadDescriptor": "node.labels.zone" } } ],
        "Platforms": [ { "Architecture": "amd64", "OS": "linux" } ] },
      "Networks": [ { "Target": "net1" } ],
      "LogDriver": { "Name": "splunk", "Options": { "splunk-token": "hidden" } }
    },
    "Mode": { "Replicated": { "Replicas": 3 } },
    "UpdateConfig": { "Parallelism": 1, "Order": "start-first" },
    "EndpointSpec": { "Ports": [ { "Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "host" } ] }
  },
  "PreviousSpec": { "TaskTemplate": { "ContainerSpec": { "Env": [ "PASSWORD=hidden" ] } } },
  "UpdateStatus": { "State": "paused", "Message": "task t0 failed" }
}])";
constexpr std::string_view task = R"([{
  "ID": "t1", "ServiceID": "s1", "Slot": 1, "NodeID": "id-w", "DesiredState": "running",
  "Spec": { "ContainerSpec": { "Image": "api:1", "Env": [ "PASSWORD=hidden" ] } },
  "Status": { "State": "running", "Message": "started" }
}])";
constexpr std::string_view others = R"([
  { "Name": "shop_default", "Id": "net1", "Scope": "swarm", "Driver": "overlay", "Ingress": false,
    "IPAM": { "Driver": "default", "Config": [ { "Subnet": "10.0.1.0/24" } ] }, "Peers": [ { "IP": "10.1.0.1" } ] },
  { "ID": "c1", "Spec": { "Name": "site.conf", "Data": "aGlkZGVu" } },
  { "ID": "x1", "Spec": { "Name": "key", "Labels": {} } }
])";
constexpr std::string_view cluster =
    R"({ "ID": "swarm", "Spec": { "Orchestration": {}, "EncryptionConfig": { "AutoLockManagers": true } },
  "RootRotationInProgress": false, "DefaultAddrPool": [ "10.64.0.0/12" ], "JoinTokens": { "Worker": "hidden" } })";

report::Snapshot taken(bool environment = false) {
  const std::string nodes = dump_of({{"m", true, {{"zone", "a"}}}, {"w", false, {{"zone", "b"}}}});
  const std::string answers[] = {nodes, std::string(service), std::string(task), std::string(others),
                                 std::string(cluster)};
  return report::make_snapshot(answers, environment);
}

TEST_CASE("no secret is in a snapshot, and what is left out is counted") {
  const report::Snapshot snapshot = taken();
  CHECK(snapshot.text.text().find("hidden") == std::string::npos);
  CHECK(snapshot.text.text().find("aGlkZGVu") == std::string::npos);
  CHECK(snapshot.text.text().find("\"PASSWORD\"") != std::string::npos);
  CHECK(snapshot.left_out.variables == 1);
  CHECK(snapshot.left_out.options == 2);
  CHECK(taken(true).text.text().find("PASSWORD=hidden") != std::string::npos);
}

TEST_CASE("a snapshot keeps where a volume is, and no part of a password beside it") {
  const std::string answers[] = {R"([{"ID": "s", "Spec": {"Name": "s", "TaskTemplate": {"ContainerSpec": {"Mounts": [
      {"VolumeOptions": {"DriverConfig": {"Options": {"type": "cifs", "device": "//10.0.0.4/files",
          "share": "//u:hidden@host/x", "o": "addr=10.0.0.4,password=hidden,hidden-too,rw"}}}}]}}}}])"};
  const std::string text = report::make_snapshot(answers, false).text.text();
  for (const char* kept : {"\"cifs\"", "\"//10.0.0.4/files\"", "\"addr=10.0.0.4,rw,omitted=\""})
    CHECK(text.find(kept) != std::string::npos);
  CHECK(text.find("hidden") == std::string::npos);
}

TEST_CASE("a snapshot is read back") {
  const live::DumpReading reading = live::read_dump(taken().text, "swarm.json");
  REQUIRE(reading.dump);
  const live::Swarm& dump = *reading.dump;
  REQUIRE(dump.nodes.size() == 2);
  REQUIRE(dump.services.size() == 1);
  const live::RunningService& read = dump.services[0];
  CHECK(read.name == "shop_api");
  CHECK(read.replicas == 3);
  CHECK(values_of(read.constraints) == std::vector<std::string>{"node.role==worker"});
  CHECK(values_of(read.preferences) == std::vector<std::string>{"node.labels.zone"});
  CHECK(read.max_per_node == 2);
  CHECK(read.reserved().nano_cpus() == 500'000'000);
  CHECK(read.reserved().memory == 8'388'608);
  CHECK(read.reserved().generic_amounts() == live::GenericResources{{"SSD", 2}});
  CHECK(read.ports.at(0).published == 8080);
  CHECK(read.ports.at(0).mode == "host");
  CHECK(read.restart->max_attempts == 3);
  CHECK(read.update->order == "start-first");
  CHECK(read.update_state == "paused");
  REQUIRE(live::all_tasks(dump).size() == 1);
  CHECK(live::all_tasks(dump)[0]->node == "id-w");
  REQUIRE(dump.networks.size() == 1);
  CHECK(dump.networks[0].subnets == std::vector<std::string>{"10.0.1.0/24"});
  CHECK(dump.objects.contains({"config", "site.conf"}));
  CHECK(dump.objects.contains({"secret", "key"}));
  CHECK(dump.address_pools == std::vector<std::string>{"10.64.0.0/12"});
  CHECK(dump.autolock);
}

TEST_CASE("services and tasks are part of the layout") {
  const live::Swarm dump = *live::read_dump(taken().text, "swarm.json").dump;
  const model::Cluster made = live::make_cluster(dump, live::find_places(dump, {}));
  REQUIRE(made.services.size() == 1);
  REQUIRE(made.services[0].networks.size() == 1);
  CHECK(made.services[0].networks[0].name == "shop_default");
  CHECK(made.services[0].spread() == std::vector<std::string>{"zone"});
  REQUIRE(made.live->tasks.size() == 1);
  CHECK(made.topology.nodes[made.live->tasks[0].node].id == "w");
}

TEST_CASE("addresses are counted in the subnets that networks have, and only for services that use one") {
  live::Swarm dump = *live::read_dump(taken().text, "swarm.json").dump;
  const auto networks = [&] {
    const model::Cluster made = live::make_cluster(dump, live::find_places(dump, {}));
    return capacity::overlay_networks(stackfile::make_stack(made), made.network);
  };
  dump.networks.at(0).subnets = {"10.0.1.0/28"};
  REQUIRE(networks().size() == 1);
  CHECK(networks()[0].name == "shop_default");
  CHECK(networks()[0].addresses == docker::endpoint_addresses(28));
  dump.services.at(0).networks.clear();  // docker service create without --network
  CHECK(networks().empty());
}

TEST_CASE("a snapshot spells out the characters that steer a terminal or reverse a line") {
  const std::vector<std::string> answers{R"([{"ID":"a\u009b2J\u202eb\u007f"}])"};
  CHECK(report::make_snapshot(answers, false).text.text() == "[\n{\"ID\":\"a\\u009b2J\\u202eb\\u007f\"}\n]\n");
}

TEST_CASE("an answer that is no JSON gives no snapshot") {
  const std::string answers[] = {"[{\"ID\":"};
  CHECK(report::make_snapshot(answers, false).text.empty());
  const std::string nothing[] = {"[]"};
  CHECK(report::make_snapshot(nothing, false).text.text() == "[]\n");
}

}  // namespace
}  // namespace planner::test::snapshot_json_test
