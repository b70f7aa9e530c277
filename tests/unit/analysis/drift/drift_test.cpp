// A Swarm that is as its spec says, then changed in one way after the other: each change is found, alone, with the
// command that mends it.
#include "planner/analysis/drift/drift.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <nlohmann/json.hpp>

#include "planner/base/model/node_labels.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/compare_swarm.hpp"

namespace planner::test::drift_test {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::string_view spec = R"([cluster]
name = "shop"
engine = "28.3"
[fra.a]
managers = { count = 1, address = ["10.1.0.1"] }
workers = { count = 2, labels = { disk = "ssd" } }
[fra.b]
managers = 1
workers = 2
[fra.c]
managers = 1
workers = { min = 1, match = "10.9.0.0/16" }
[services.web]
image = "nginx:1.27"
replicas = 4
[services.db]
image = "example/query-router:17"
replicas = 1
where = "node.labels.disk == ssd"
)";

/// What docker prints of a Swarm that was formed, labelled and deployed as the spec says.
Json swarm_of(std::string_view text) {
  const pipeline::Opened opened = pipeline::open_layout(text, "cluster.toml", {});
  REQUIRE(opened.cluster);
  const model::Topology& topology = opened.cluster->topology;
  Json dump = Json::array();
  const auto add = [&](const std::string& name, model::PoolIndex index, const std::string& address) {
    const model::Pool& pool = topology.pools[index];
    Json labels = Json::object();
    for (const auto& [key, value] : model::labels_of_pool(topology, index)) labels[key] = value;
    const bool manager = pool.role == model::Role::manager;
    dump.push_back({{"ID", "id-" + name},
                    {"Spec",
                     {{"Labels", labels},
                      {"Role", manager ? "manager" : "worker"},
                      {"Availability", model::name_of(pool.availability)}}},
                    {"Description", {{"Hostname", name}, {"Engine", {{"EngineVersion", "28.5.1"}}}}},
                    {"Status", {{"State", "ready"}, {"Addr", address}}}});
    if (manager) dump.back()["ManagerStatus"] = {{"Reachability", "reachable"}};
  };
  for (const model::Node& node : topology.nodes)
    add(node.id, node.pool, node.address.empty() ? "10.2.0." + std::to_string(dump.size() + 1) : node.address);
  for (const model::PoolIndex pool : topology.pools.indices())
    if (topology.pools[pool].scaling) add("scaled-1", pool, "10.9.0.7");
  return dump;
}

Json& named(Json& dump, const std::string& id) {
  for (Json& each : dump)
    if (each["ID"] == id) return each;
  FAIL("no object " << id);
  return dump;
}

Json differences(const Json& dump) {
  const pipeline::DriftAnswer answer =
      pipeline::find_drift({.spec = {"cluster.toml", spec}, .snapshot = {"swarm.json", dump.dump()}, .format = "json"});
  for (const text::Finding& finding : answer.findings) FAIL_CHECK(finding.message);
  const Json found = Json::parse(answer.content)["differences"];
  CHECK(answer.differs == !found.empty());
  return found;
}

constexpr const char *kMigrate = "swarmplan migrate --apply", *kLabels = "swarmplan labels --apply";

struct Change {
  std::string what;
  std::function<void(Json&)> act;
  Json expected;  // without `by_hand`
};

TEST_CASE("a Swarm that is as its spec says has no differences") {
  CHECK(differences(swarm_of(spec)) == Json::array());
}

TEST_CASE("each difference is found alone, with the command that mends it") {
  const auto node = [](const char* kind, const char* name, Json planned, Json live, const char* mend) {
    return Json{
        {"kind", kind}, {"node", name}, {"planned", std::move(planned)}, {"live", std::move(live)}, {"mend", mend}};
  };
  const auto label = [](const char* name, const char* key, Json planned, Json live, const char* mend) {
    return Json{{"kind", "label"},         {"node", name}, {"what", key}, {"planned", std::move(planned)},
                {"live", std::move(live)}, {"mend", mend}};
  };
  const Change changes[] = {
      {"label changed", [](Json& dump) { named(dump, "id-fra-a-worker-1")["Spec"]["Labels"]["disk"] = "hdd"; },
       label("fra-a-worker-1", "disk", "ssd", "hdd", kLabels)},
      {"label gone", [](Json& dump) { named(dump, "id-fra-b-worker-2")["Spec"]["Labels"].erase("zone"); },
       label("fra-b-worker-2", "zone", "fra.b", nullptr, kLabels)},
      {"label too many", [](Json& dump) { named(dump, "id-fra-b-worker-2")["Spec"]["Labels"]["disk"] = "ssd"; },
       label("fra-b-worker-2", "disk", nullptr, "ssd", kLabels)},
      {"demoted",
       [](Json& dump) {
         named(dump, "id-fra-b-manager-1")["Spec"]["Role"] = "worker";
         named(dump, "id-fra-b-manager-1").erase("ManagerStatus");
       },
       node("role", "fra-b-manager-1", "manager", "worker", kMigrate)},
      {"promoted",
       [](Json& dump) {
         named(dump, "id-fra-b-worker-1")["Spec"]["Role"] = "manager";
         named(dump, "id-fra-b-worker-1")["ManagerStatus"] = {{"Reachability", "reachable"}};
       },
       node("role", "fra-b-worker-1", "worker", "manager", kMigrate)},
      {"drained", [](Json& dump) { named(dump, "id-fra-b-worker-1")["Spec"]["Availability"] = "drain"; },
       node("availability", "fra-b-worker-1", "active", "drain", kMigrate)},
      {"old engine",
       [](Json& dump) { named(dump, "id-fra-b-worker-1")["Description"]["Engine"]["EngineVersion"] = "26.1.5+dfsg1"; },
       node("engine", "fra-b-worker-1", "28.3", "26.1.5+dfsg1", "upgrade Docker Engine to 28.3")},
      {"another address", [](Json& dump) { named(dump, "id-fra-a-manager-1")["Status"]["Addr"] = "10.1.0.9"; },
       node(
           "address", "fra-a-manager-1", "10.1.0.1", "10.1.0.9",
           "correct the address in cluster.toml, or let the node leave and join again with --advertise-addr 10.1.0.1")},
      {"a node more",
       [](Json& dump) {
         dump.push_back({{"ID", "id-x"},
                         {"Spec", {{"Role", "worker"}}},
                         {"Description", {{"Hostname", "x"}}},
                         {"Status", {{"State", "down"}}}});
       },
       node("unknown", "x", nullptr, "worker, down", kMigrate)},
      {"a node less",
       [](Json& dump) {
         std::erase_if(dump.get_ref<Json::array_t&>(),
                       [](const Json& each) { return each["ID"] == "id-fra-b-worker-1"; });
       },
       node("absent", "fra-b-worker-1", "worker", nullptr, kMigrate)},
      {"a pool below its least size",
       [](Json& dump) {
         std::erase_if(dump.get_ref<Json::array_t&>(), [](const Json& each) { return each["ID"] == "id-scaled-1"; });
       },
       node("absent", "fra.c:worker", "1 at least", "0", "see why the pool is not scaled up")},
  };
  for (const Change& change : changes) {
    CAPTURE(change.what);
    Json dump = swarm_of(spec);
    change.act(dump);
    Json found = differences(dump);
    for (Json& each : found) {
      const bool command = each["mend"].get<std::string>().starts_with("swarmplan ");
      CHECK(each["by_hand"] == !command);
      each.erase("by_hand");
    }
    CHECK(found == Json::array({change.expected}));
  }
}

TEST_CASE("the nodes come first, and then their labels") {
  Json dump = swarm_of(spec);
  named(dump, "id-fra-a-manager-1")["Description"]["Hostname"] = "old";
  named(dump, "id-fra-a-manager-1")["ManagerStatus"]["Reachability"] = "unreachable";
  named(dump, "id-fra-b-manager-1")["Spec"]["Role"] = "worker";
  named(dump, "id-fra-b-manager-1")["Spec"]["Availability"] = "active";
  named(dump, "id-fra-b-manager-1").erase("ManagerStatus");
  named(dump, "id-fra-b-worker-1")["ManagerStatus"] = {{"Reachability", "reachable"}};
  named(dump, "id-fra-b-worker-2")["Spec"]["Labels"].erase("zone");
  std::vector<std::string> mends;
  for (const Json& each : differences(dump)) mends.push_back(each["mend"]);
  CHECK(mends == std::vector<std::string>{kMigrate, kMigrate, kMigrate, kMigrate, kMigrate, kLabels});
  const std::string text = pipeline::find_drift({{"cluster.toml", spec}, {"swarm.json", dump.dump()}}).content;
  CHECK(text.find(kMigrate) != std::string::npos);
  CHECK(text.find(kMigrate) == text.rfind(kMigrate));
}

std::vector<std::string> mends_of(const Json& dump) {
  std::vector<std::string> mends;
  for (const Json& each : differences(dump)) mends.push_back(each["mend"]);
  return mends;
}

TEST_CASE("the commands name the spec and the context that were compared") {
  Json dump = swarm_of(spec);
  named(dump, "id-fra-b-worker-2")["Spec"]["Labels"].erase("zone");
  const Json found = Json::parse(
      pipeline::find_drift(
          {.spec = {"my env.toml", spec}, .snapshot = {"swarm", dump.dump()}, .format = "json", .context = "prod"})
          .content)["differences"];
  REQUIRE(found.size() == 1);
  CHECK(found[0]["mend"] == "swarmplan labels 'my env.toml' --context prod --apply");
  CHECK(drift::Commands{"my env.toml", "prod"}.deploy("shop_web").words ==
        "swarmplan deploy 'my env.toml' --context prod shop_web");
}

TEST_CASE("a worker that was promoted for a lost manager is demoted only when the planned manager votes") {
  Json dump = swarm_of(spec);
  named(dump, "id-fra-b-worker-1")["Spec"]["Role"] = "manager";
  named(dump, "id-fra-b-worker-1")["ManagerStatus"] = {{"Reachability", "reachable"}};
  CHECK(mends_of(dump) == std::vector<std::string>{kMigrate});
  Json down = dump;
  named(down, "id-fra-a-manager-1")["ManagerStatus"]["Reachability"] = "unreachable";
  const std::string later = "when fra-a-manager-1 votes as manager: swarmplan migrate --apply";
  CHECK(mends_of(down) == std::vector<std::string>{later});
  for (std::size_t i = 0; i < dump.size(); ++i)
    if (dump[i]["ID"] == "id-fra-a-manager-1") dump.erase(i--);
  CHECK(mends_of(dump) == std::vector<std::string>{kMigrate, kMigrate});  // It joins the manager first.
}

TEST_CASE("an autolocked Swarm differs from a spec without autolock") {
  Json dump = swarm_of(spec);
  dump.push_back({{"ID", "cluster"},
                  {"RootRotationInProgress", false},
                  {"Spec", {{"EncryptionConfig", {{"AutoLockManagers", true}}}}}});
  CHECK(mends_of(dump) == std::vector<std::string>{"docker swarm update --autolock=false"});
}

TEST_CASE("a manager that the spec does not know may be wanted") {
  Json dump = swarm_of(spec);
  dump.push_back({{"ID", "id-x"},
                  {"Spec", {{"Role", "manager"}}},
                  {"Description", {{"Hostname", "x"}}},
                  {"Status", {{"State", "ready"}}},
                  {"ManagerStatus", {{"Reachability", "reachable"}}}});
  CHECK(mends_of(dump) ==
        std::vector<std::string>{"add it to cluster.toml, or take it out: swarmplan migrate --apply"});
}

TEST_CASE("without a quorum the answer begins with that") {
  Json dump = swarm_of(spec);
  for (const char* node : {"id-fra-a-manager-1", "id-fra-b-manager-1"})
    named(dump, node)["ManagerStatus"]["Reachability"] = "unreachable";
  const std::string text =
      pipeline::find_drift({.spec = {"cluster.toml", spec}, .snapshot = {"swarm.json", dump.dump()}, .columns = 1000})
          .content;
  CHECK(text.find("The Swarm has no quorum, so nothing can be changed: 1 of 3 managers is up and 2 are needed.") !=
        std::string::npos);
}

TEST_CASE("of two nodes with one host name the one that is up is meant, and the other is removed by its id") {
  Json dump = swarm_of(spec);
  Json left = named(dump, "id-fra-b-worker-1");
  left["ID"] = "gone";
  left["Status"]["State"] = "down";
  dump.insert(dump.begin(), left);
  const Json found = differences(dump);
  REQUIRE(found.size() == 1);
  CHECK(found[0]["node"] == "gone");
  CHECK(found[0]["mend"] == kMigrate);
}

TEST_CASE("what is no spec, and what is no dump, is refused") {
  const std::string dump = swarm_of(spec).dump();
  CHECK_FALSE(pipeline::find_drift({{"a.json", dump}, {"b.json", dump}}).findings.empty());
  CHECK_FALSE(pipeline::find_drift({{"cluster.toml", spec}, {"cluster.toml", spec}}).findings.empty());
  CHECK_FALSE(pipeline::find_drift({{"a.toml", "[fra.a]\nservices = 2\n"}, {"b.json", dump}}).findings.empty());
}

}  // namespace
}  // namespace planner::test::drift_test
