// `maintain SPEC --live` orders the nodes of the running Swarm, with what only the spec says about its services.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "tests/support/given_stack.hpp"
#include "tests/support/scripted_engine.hpp"

namespace cli::test::maintain_live_test {
namespace {

using Json = nlohmann::json;
using Batches = std::vector<Names>;

Json nodes() {
  Json all = Json::array();
  for (const std::string name : {"m1", "w1", "w2", "w3"})
    all.push_back({{"ID", name},
                   {"Spec", {{"Role", "worker"}, {"Availability", "active"}, {"Labels", {{"zone", "a"}}}}},
                   {"Description", {{"Hostname", name}}},
                   {"Status", {{"State", "ready"}}}});
  all[0]["Spec"]["Role"] = "manager";
  all[0]["ManagerStatus"] = {{"Leader", true}, {"Reachability", "reachable"}};
  return all;
}

/// Returns the answers of a Swarm whose service shop_app has a task on each of `hosts`.
std::string swarm_with(const Names& hosts, const Json& mounts = Json::array()) {
  const Json service{{"ID", "s1"},
                     {"Spec",
                      {{"Name", "shop_app"},
                       {"Labels", {{"com.docker.stack.namespace", "shop"}}},
                       {"Mode", {{"Replicated", {{"Replicas", hosts.size()}}}}},
                       {"TaskTemplate", {{"ContainerSpec", {{"Image", "app:1"}, {"Mounts", mounts}}}}}}}};
  Json tasks = Json::array();
  for (const std::string& host : hosts)
    tasks.push_back({{"ID", "on-" + host},
                     {"ServiceID", "s1"},
                     {"NodeID", host},
                     {"DesiredState", "running"},
                     {"Status", {{"State", "running"}}}});
  return fmt::format(
      "/nodes) reply '{0}';;\n/services) reply '[{1}]';;\n/services/*) reply '{1}';;\n"
      "/tasks*) reply '{2}';;\n",
      nodes().dump(), service.dump(), tasks.dump());
}

/// The spec has other nodes than the Swarm. `more` follows the first keys of the service.
std::string spec_of(const std::string& stack, const std::string& more) {
  return fmt::format("name = '{}'\n[eu.a]\nmanagers = 1\nworkers = 3\n[services.app]\nimage = 'app:1'\n{}", stack,
                     more);
}

Outcome maintain(const std::string& spec, const char* format) {
  if (spec.empty()) return run({"maintain", "--live", "--format", format});
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("shop.toml", spec);
  return run({"maintain", "shop.toml", "--live", "--format", format});
}

Batches batches_with(const std::string& spec) {
  const Outcome outcome = maintain(spec, "json");
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  const Json order = Json::parse(outcome.out);
  Batches batches;
  for (const Json& batch : order["batches"]) batches.push_back(batch["nodes"]);
  return batches;
}

const std::string kQuorum = "replicas = 3\n[quorums.ledger]\nservices = ['app']\n";

}  // namespace

TEST_CASE("a quorum that only the spec declares keeps its running members in separate batches") {
  const ScriptedEngine engine(swarm_with({"w1", "w2", "w3"}));
  const Batches together{{"m1"}, {"w1", "w2"}, {"w3"}};
  CHECK(batches_with("") == together);
  CHECK(batches_with(spec_of("shop", kQuorum)) == Batches{{"m1"}, {"w1"}, {"w2"}, {"w3"}});
  CHECK(has(maintain(spec_of("shop", kQuorum), "text").out, "a member of ledger runs"));
  CHECK(batches_with(spec_of("wiki", kQuorum)) == together);
}

TEST_CASE("what the spec says about data holds for the running service") {
  const Json mount{{"Type", "bind"}, {"Source", "/mnt/pool/app"}, {"Target", "/data"}};
  const ScriptedEngine engine(swarm_with({"w1"}, Json::array({mount})));
  const auto warns_of_data = [](const std::string& spec) {
    const Outcome outcome = maintain(spec, "text");
    REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
    return has(outcome.out, "shop_app start on another node without their data");
  };
  const std::string one = "replicas = 1\nvolumes = ['/mnt/pool/app:/data']\n";
  CHECK(warns_of_data(""));
  CHECK(warns_of_data(spec_of("shop", one)));
  CHECK_FALSE(warns_of_data(spec_of("shop", one + "data = 'disposable'\n")));
  CHECK_FALSE(warns_of_data(spec_of("shop", one + "[stack]\nshared = ['/mnt/pool']\n")));
  CHECK(warns_of_data(spec_of("wiki", one + "data = 'disposable'\n")));
}

TEST_CASE("the printed command keeps the spec, and a wrong spec is an error") {
  const ScriptedEngine engine(swarm_with({"w1", "w2", "w3"}));
  CHECK(maintain(spec_of("shop", kQuorum), "text").out.ends_with("swarmplan maintain shop.toml --apply --reboot\n"));
  const Outcome wrong = maintain(spec_of("shop", "replicas = 3\n[quorums.ledger]\nservices = ['gone']\n"), "text");
  CHECK(wrong.code == 2);
  CHECK(has(wrong.err, "shop.toml:"));
}

}  // namespace cli::test::maintain_live_test
