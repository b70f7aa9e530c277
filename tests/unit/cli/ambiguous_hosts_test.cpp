// These tests cover the rule name-in-several-stacks, for each kind of input.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::ambiguous_hosts_test {
namespace {

using nlohmann::json;

const std::string kRule = "name-in-several-stacks";
const std::string kNetworks = "networks: {edge: {external: true}}\n";
const std::string kDb = "  db: {image: 'db:1', networks: [default, edge]}\n";
const Names kGiven{"--stack", "prod=prod.yml", "--stack", "test=test.yml", "--stack", "tools=tools.yml"};

std::string caller(const std::string& variable, const std::string& networks = "default, edge") {
  return "  web: {image: 'web:1', environment: ['" + variable + "'], networks: [" + networks + "]}\n";
}

struct Stacks : GivenStack {
  Stacks(const std::string& test, const std::string& prod, const std::string& tools = "  idle: {image: 'idle:1'}\n")
      : GivenStack("") {
    folder.write("test.yml", "services:\n" + test + kNetworks);
    folder.write("prod.yml", "services:\n" + prod + kNetworks);
    folder.write("tools.yml", "services:\n" + tools + kNetworks);
  }

  static json findings(Names input = kGiven) {
    input.insert(input.begin(), "lint");
    json found = json::array();
    const json linted = json_of(input);
    for (const json& each : linted["findings"])
      if (each["rule"] == kRule) found.push_back(each);
    return found;
  }

  static void check_warning(const Names& input) {
    const json found = findings(input);
    REQUIRE(found.size() == 1);
    CHECK(found[0]["severity"] == "warning");
    CHECK(has(found[0]["message"], "test_web calls db in DB_HOST, and on the network edge"));
    CHECK(has(found[0]["message"], "also belongs to prod_db"));
    CHECK(has(found[0]["help"], "replace db with test_db"));
    CHECK(has(application(input)["only_if"].dump(), "you make test_web call only names"));
  }
};

json running(const std::string& stack, const std::string& key, const Names& variables,
             const std::string& network = "edge") {
  const json task = {{"ContainerSpec", {{"Image", key + ":1"}, {"Env", variables}}},
                     {"Networks", json::array({{{"Target", network}, {"Aliases", json::array({key})}}})}};
  return {{"ID", stack + key},
          {"Spec",
           {{"Name", stack + "_" + key},
            {"Labels", {{"com.docker.stack.namespace", stack}}},
            {"TaskTemplate", task},
            {"Mode", {{"Replicated", {{"Replicas", 1}}}}}}}};
}

}  // namespace

TEST_CASE("a call to a name of two stacks is a warning and an assumption, for stack files and specs") {
  const Stacks stacks(caller("DB_HOST=db") + kDb, kDb);
  Stacks::check_warning(kGiven);
  Names on_table = kGiven;
  on_table.insert(on_table.begin(), "nodes.txt");
  Stacks::check_warning(on_table);
  for (const std::string key : {"files", "compose"}) {
    CAPTURE(key);
    stacks.folder.write("cluster.toml",
                        "[fra]\na = { managers = 1 }\nb = { managers = 1 }\nc = { managers = 1 }\n[stacks.prod]\n" +
                            key + " = ['prod.yml']\n[stacks.test]\n" + key + " = ['test.yml']\n");
    Stacks::check_warning({"cluster.toml"});
    CHECK(Stacks::findings({"cluster.toml"})[0]["file"] == "test.yml");
  }
}

TEST_CASE("a call to a name of two stacks is a warning and an assumption for a running Swarm") {
  const GivenStack given("");
  json swarm =
      json::array({running("test", "web", {"DB_HOST=db"}), running("test", "db", {}), running("prod", "db", {}),
                   running("far", "web", {"DB_HOST=db"}, "other"), running("far", "db", {}, "other")});
  for (const std::string name : {"m1", "m2", "m3"})
    swarm.push_back({{"ID", name},
                     {"Spec", {{"Role", "manager"}, {"Availability", "active"}}},
                     {"Description", {{"Hostname", name}}},
                     {"Status", {{"State", "ready"}}},
                     {"ManagerStatus", {{"Leader", name == "m1"}, {"Reachability", "reachable"}}}});
  given.folder.write("swarm.json", swarm.dump());
  Stacks::check_warning({"swarm.json"});
}

TEST_CASE("each form of an address counts as a call, and no other value does") {
  const auto count = [](const std::string& variable) { return Stacks(caller(variable) + kDb, kDb).findings().size(); };
  for (const char* variable : {"URL=postgres://app@db/app", "PEER=db:5432", "PEER=tasks.db", "DB_HOSTNAME=db",
                               "POSTGRES_SERVER=DB", "DB_HOST=db.edge", "DB_HOST=${HOST:-db}"})
    CHECK_MESSAGE(count(variable) == 1, variable);
  for (const char* variable : {"DB_HOST=test_db", "DB_HOST=prod_db", "DB_HOST=db.example.org", "DB_NAME=db",
                               "DB_HOST=db.test_default", "OTEL_SERVICE_NAME=db", "DB_HOST=${HOST}"})
    CHECK_MESSAGE(count(variable) == 0, variable);
}

TEST_CASE("only the networks of the caller count, with their aliases") {
  const std::string web = caller("DB_HOST=db"), hidden = "  db: {image: 'db:1'}\n";
  CHECK(Stacks(web + hidden, kDb).findings().size() == 1);
  CHECK(Stacks(web + hidden, "  sql: {image: 'db:1', networks: {edge: {aliases: [db]}}}\n").findings().size() == 1);
  CHECK(Stacks(web + kDb, hidden).findings().empty());
  CHECK(Stacks(caller("DB_HOST=db", "default") + kDb, kDb).findings().empty());
}

TEST_CASE("a service may call the one service of another stack, but not one of two") {
  CHECK(Stacks(caller("DB_HOST=db"), kDb).findings().empty());
  const json found = Stacks(caller("DB_HOST=db"), kDb, kDb).findings();
  REQUIRE(found.size() == 1);
  CHECK(has(found[0]["message"], "belongs to prod_db, tools_db"));
}

}  // namespace cli::test::ambiguous_hosts_test
