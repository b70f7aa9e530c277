// These tests cover maintain and the other commands that describe changes: the order of nodes, upgrades, and a plan
// that overwrites an earlier one.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/support/outcome.hpp"

namespace cli::test::maintain_test {
namespace {

using Json = nlohmann::json;
using Names = std::vector<std::string>;

const std::string kZones = R"([eu]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }
)";

const std::string kStack = R"(services:
  proxy:
    image: traefik:v3.3
    command: ["--providers.swarm"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    networks: [inner]
networks:
  inner:
    driver_opts: { encrypted: "" }
)";

Json upgrade(const std::string& from, const std::string& to) {
  const TemporaryFolder folder;
  folder.write("stack.yml", kStack);
  const std::string spec =
      folder.write("cluster.toml", "[cluster]\nengine = \"" + from + "\"\n[stack]\ncompose = \"stack.yml\"\n" + kZones);
  const Outcome outcome = run({"maintain", spec, "--engine", to, "--format", "json"});
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  return Json::parse(outcome.out);
}

Names each(const Json& list, const char* key) {
  Names names;
  for (const Json& entry : list) names.push_back(entry[key]);
  return names;
}

}  // namespace

TEST_CASE("maintain has the order of simulate --max, which points to it") {
  const std::string spec = kZones + "[services.web]\nimage = \"web:1\"\nreplicas = 3\n";
  const Json batches = Json::parse(run({"maintain", "-", "--format", "json"}, spec).out)["batches"];
  const Json earlier = Json::parse(run({"simulate", "-", "--max", "node", "--format", "json"}, spec).out);
  REQUIRE(batches.size() == 6);
  for (std::size_t i = 0; i < batches.size(); ++i)
    CHECK(batches[i]["nodes"] == earlier["reboot"]["batches"][i]["nodes"]);
  CHECK(run({"maintain", "-"}, spec).out.find("4. eu-a-worker-1, eu-a-worker-2 (eu.a)") != std::string::npos);
  CHECK(run({"simulate", "-", "--max", "node"}, spec).out.find("swarmplan maintain") != std::string::npos);
  for (const char* word : {"reboot", "upgrade"}) CHECK(run({word}).err.find("mean maintain?") != std::string::npos);
}

TEST_CASE("maintain never puts two members of a data quorum into one batch, and names what stops") {
  const std::string spec = kZones + R"([services.store]
image = "store:1"
global = true
where = "node.labels.zone != eu.c"
[services.db]
image = "db:1"
replicas = 1
where = "node.hostname == eu-c-worker-1"
[quorums.store]
services = ["store"]
)";
  const std::string text = run({"maintain", "-"}, spec).out;
  CHECK(text.find("4. eu-a-worker-1 (eu.a)\n  5. eu-a-worker-2 (eu.a)\n") != std::string::npos);
  CHECK(text.find("CAREFUL: this stops db") != std::string::npos);
}

TEST_CASE("an upgrade names what breaks in between and afterwards, and the release to take") {
  const Json risky = upgrade("27.5.1", "29.1.3")["upgrade"];
  CHECK(each(risky["mixed"]["facts"], "name") == Names{"encryption-not-understood"});
  CHECK(each(risky["mixed"]["findings"], "rule") == Names{"encrypted-network-on-engine"});
  CHECK(each(risky["after"]["findings"], "rule") == Names{"client-too-old-for-engine"});
  CHECK(std::ranges::count(each(risky["after"]["facts"], "name"), "few-open-files") == 1);
  CHECK(risky["better"] == "29.9");
  const Json harmless = upgrade("27.5.1", "28.5.2")["upgrade"];
  CHECK(harmless["mixed"]["facts"].empty());
  CHECK(harmless["after"]["findings"].empty());
  CHECK(harmless["better"].is_null());
}

TEST_CASE("an old fault is new only after a downgrade, also if the present release is not stated") {
  const auto lists_it = [](const Json& json) {
    return std::ranges::count(each(json["upgrade"]["after"]["facts"], "name"), "virtual-ips-leak") == 1;
  };
  CHECK(lists_it(upgrade("29.10.1", "29.9.3")));
  CHECK_FALSE(lists_it(upgrade("29", "29.9.3")));
  CHECK_FALSE(lists_it(Json::parse(run({"maintain", "-", "--engine", "29.9.3", "--format", "json"}, kZones).out)));
}

TEST_CASE("an upgrade to 29.8 names what changes in the routing mesh") {
  CHECK(each(upgrade("29.7.2", "29.8.2")["upgrade"]["after"]["facts"], "name") ==
        Names{"own-node-unreachable", "own-node-behind-firewall", "mesh-reserves-ports"});
}

TEST_CASE("leaving a release that no other understands breaks encrypted networks too") {
  CHECK(each(upgrade("28.2.2", "28.5.2")["upgrade"]["mixed"]["findings"], "rule") ==
        Names{"encrypted-network-on-engine"});
}

TEST_CASE("a dump is upgraded without the nodes that are done, and engines that differ are no problem") {
  const std::string dump = R"([
    {"ID": "1", "Description": {"Hostname": "m", "Engine": {"EngineVersion": "28.5.2"}}, "ManagerStatus": {"Leader": true}},
    {"ID": "2", "Description": {"Hostname": "w", "Engine": {"EngineVersion": "27.5.1"}}, "Spec": {"Role": "worker"}}])";
  const Json json = Json::parse(run({"maintain", "-", "--engine", "28.5.2", "--format", "json"}, dump).out);
  CHECK(json["batches"].size() == 1);
  CHECK(json["batches"][0]["nodes"] == Json{"w"});
  const Json mixed =
      Json::parse(run({"maintain", "-", "--engine", "29.1.3", "--format", "json"}, dump).out)["upgrade"]["mixed"];
  CHECK(mixed["facts"].size() == 1);
  CHECK(mixed["findings"].empty());
}

TEST_CASE("nodes that run the release are left out, and a version must be one") {
  CHECK(upgrade("28.5.2", "28.5")["batches"].empty());
  CHECK(upgrade("28.5", "28.5.2")["batches"].size() > 3);
  CHECK(run({"maintain", "-", "--engine", "latest"}, kZones).code == 2);
}

}  // namespace cli::test::maintain_test
