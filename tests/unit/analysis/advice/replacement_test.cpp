// These tests check the advice to replace a service or its storage. tests/engines/journey follows it to the end.
#include <doctest/doctest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/support/outcome.hpp"

namespace cli::test::replacement_test {
namespace {

const std::string kThreeZones =
    "[eu]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\nc = { managers = 1, workers = 1 }\n";

/// Returns the detailed report as Markdown, because that format does not wrap its lines.
std::string advice(std::vector<std::string> inputs, const std::string& standard_input = "") {
  inputs.insert(inputs.begin(), {"report", "--details", "--format", "markdown"});
  const Outcome outcome = run(inputs, standard_input);
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  std::string text = outcome.out;
  std::erase(text, '\\');
  return text;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string with_volume(const std::string& name, const std::string& image) {
  return "  " + name + ": {image: '" + image + "', volumes: ['./" + name + ":/data']}\n";
}

TEST_CASE("a managed database is offered before the recipe, and no advice names a page of the manual") {
  for (const std::string image : {"postgres:16", "mysql:8", "mariadb:11", "mongo:7", "rabbitmq:3", "redis:7"}) {
    const std::string text =
        advice({"-"}, kThreeZones + "[services.db]\nimage = '" + image + "'\nreplicas = 1\nvolumes = ['db:/data']\n");
    INFO(text);
    const bool is_database = image != "rabbitmq:3" && image != "redis:7";
    CHECK(has(text, "failover = \"automatic\"") == is_database);
    CHECK(has(text, "swarmplan init --recipe") == (image != "mongo:7" && image != "rabbitmq:3"));
    CHECK(text.find("or with a managed") < text.find("swarmplan init"));
    CHECK_FALSE(has(text, "docs/"));
  }
}

TEST_CASE("the command names every file with the service, and a folder of its own for each of two recipes") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  std::filesystem::create_directory("my app");
  folder.write("my app/a.yml", "services:\n" + with_volume("cache", "redis:7") + with_volume("queue", "redis:7"));
  folder.write("my app/b.yml", "services: {queue: {command: redis-server --requirepass x}}\n");
  const std::string text = advice({"my app/a.yml", "my app/b.yml"});
  INFO(text);
  CHECK(has(text, "swarmplan init --recipe redis --replace cache --in 'my app/a.yml' 'my app/recipes/redis-cache'\n"));
  CHECK(has(text, "--replace queue --in 'my app/a.yml' --in 'my app/b.yml' 'my app/recipes/redis-queue'\n"));
  CHECK(has(text, "take the service queue out of my app/a.yml and my app/b.yml"));

  folder.write("my app/cluster.toml", kThreeZones + "[stack]\ncompose = 'a.yml'\n");
  const std::string planned = advice({"my app/cluster.toml"});
  CHECK_MESSAGE(has(planned, "--in 'my app/a.yml' 'my app/recipes/redis-cache'\n"), planned);
  CHECK(has(planned, "add \"recipes/redis-cache/stack.yml\" to the list compose"));
}

TEST_CASE("the recipe for Traefik is offered for one task, unless it is Traefik 1 or there is one manager") {
  const auto stack = [](const std::string& image, const std::string& deploy) {
    return "services:\n  web: {image: 'web:1', deploy: {replicas: 2}}\n  proxy: {image: '" + image +
           "', ports: ['80:80'], deploy: " + deploy + "}\n";
  };
  CHECK(has(advice({"-"}, stack("traefik:v3.6.1", "{}")), "init --recipe traefik --replace proxy --in -\n"));
  CHECK_FALSE(has(advice({"-"}, stack("traefik:v3.6.1", "{mode: global}")), "--recipe"));
  CHECK_FALSE(has(advice({"-"}, stack("traefik:v1.7", "{}")), "--recipe"));
  const TemporaryFolder folder;
  const std::string file = folder.write("stack.yml", stack("traefik:v3.6.1", "{}"));
  CHECK_FALSE(has(advice({"-", file}, "[eu]\na = { managers = 1, workers = 2 }\n"), "--recipe"));
}

TEST_CASE("a service on drained managers gets the lines that let them run tasks, and no error beside them") {
  const std::string spec = kThreeZones + "[services.agent]\nimage = 'agent:1'\non = 'manager'\nglobal = true\n";
  const std::string lines = "[defaults.managers]\navailability = \"active\"\n";
  const std::string text = advice({"-"}, spec);
  CHECK_MESSAGE(has(text, lines), text);
  CHECK_FALSE(has(text, "Error service-unplaceable"));
  CHECK(nlohmann::json::parse(run({"report", "-", "--format", "json"}, spec + lines).out)["application"]["weakest"]
            .is_null());
}

TEST_CASE("only a volume without a driver gets the lines for a file server") {
  const std::string service = "services: {web: {image: 'web:1', volumes: ['media:/app/media']}}\n";
  CHECK(has(advice({"-"}, service + "volumes: {media: {}}\n"), "device: /mnt/shared/media"));
  CHECK(has(advice({"-", "--shared", "/pool"}, service + "volumes: {media: {}}\n"), "device: /pool/media"));
  CHECK(has(advice({"-"}, service + "volumes: {media: {external: true}}\n"), "the key external of the volume media"));
  CHECK_FALSE(has(advice({"-"}, service + "volumes: {media: {driver: zfs}}\n"), "driver_opts"));
}

TEST_CASE("a script that reads its variable POSTGRES_DB does not use the service db") {
  const std::string stack =
      "services:\n  db: {image: 'redis:7'}\n  web:\n    image: web:1\n    environment: {POSTGRES_DB: shop}\n"
      "    command: [sh, -c, 'serve --database-url $$POSTGRES_DB']\n";
  const nlohmann::json parts =
      nlohmann::json::parse(run({"report", "-", "--format", "json"}, stack).out)["application"]["parts"];
  for (const nlohmann::json& part : parts)
    if (part["id"] == "web") CHECK(part["uses"].empty());
}

TEST_CASE("a service with keys in the spec is taken out of the spec too") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("a.yml", "services:\n" + with_volume("db", "postgres:16"));
  folder.write("c.toml",
               kThreeZones + "[stack]\ncompose = 'a.yml'\n[services.db]\nwhere = 'node.hostname == eu-a-worker-1'\n");
  CHECK(has(advice({"c.toml"}), "take the service db out of a.yml and c.toml"));
}

TEST_CASE("a misspelt place of a managed database does not meet the goal") {
  const auto code_with = [](const std::string& regions) {
    return run({"lint", "-"},
               kThreeZones + "[goals]\napplication = { zone = 1 }\n[services.web]\nimage = 'web:1'\nreplicas = 2\n" +
                   "[database]\nengine = 'postgresql'\nhosting = 'managed'\nfailover = 'automatic'\n" +
                   "regions = " + regions + "\n")
        .code;
  };
  CHECK(code_with("['eu.a', 'eu.b']") == 0);
  CHECK(code_with("['us-east-1']") == 1);
  CHECK(code_with("['eu.aa']") == 1);
  CHECK(code_with("['eu.a', 'eu-b']") == 1);
}

TEST_CASE("two zones of one region do not make a database region-free") {
  const std::string spec =
      "[ams.a]\nworkers = 1\nmanagers = 1\n[ams.b]\nworkers = 1\n[fra.a]\nworkers = 1\n[database]\n"
      "engine = 'postgresql'\nhosting = 'managed'\nregions = ";
  CHECK(has(run({"lint", "-"}, spec + "['ams.a', 'ams.b']\n").out, "database-not-region-free"));
  CHECK_FALSE(has(run({"lint", "-"}, spec + "['ams.a', 'fra.a']\n").out, "database-not-region-free"));
}

}  // namespace
}  // namespace cli::test::replacement_test
