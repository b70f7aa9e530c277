// A decentralized plan stops if each of its hosts would keep its own copy of data that must be the same.
#include <doctest/doctest.h>

#include <filesystem>
#include <string>

#include "tests/support/outcome.hpp"

namespace cli::test::data_on_each_host_test {
namespace {

const std::string kPostgres = "{image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data']}";

/// Plans a web server and the service `store`, and returns whether the rule has stopped the plan.
bool stops(const std::string& store, const std::string& more = "", int hosts = 2) {
  const TemporaryFolder folder;
  folder.write("c.yml",
               "services:\n  web: {image: 'web:1', ports: ['80:80']}\n  store: " + store + "\nvolumes: {data: {}}\n");
  folder.write("cluster.toml", "[fra.a]\nloadbalancer = 1\nservices = " + std::to_string(hosts) +
                                   "\n[stack]\ncompose = \"c.yml\"\n" + more);
  const Outcome outcome = run({"plan", folder.file("cluster.toml"), "-o", folder.file("plan")});
  const bool stopped = outcome.err.find("[data-on-each-host]") != std::string::npos;
  CHECK_MESSAGE(outcome.code == (stopped ? 1 : 0), outcome.err);
  CHECK(std::filesystem::exists(folder.file("plan/compose.yml")) != stopped);
  return stopped;
}

TEST_CASE("a database, or an application with local data, stops a plan with several service hosts") {
  CHECK(stops(kPostgres));
  CHECK(stops("{image: 'mariadb:11'}"));
  CHECK(stops("{image: 'gitea/gitea:1.22', volumes: ['data:/data']}"));
  CHECK(stops("{image: 'redis:7', volumes: ['data:/data']}"));
  CHECK(stops("{image: 'own:1', volumes: ['data:/data']}"));
  CHECK_FALSE(stops(kPostgres, "", 1));
}

TEST_CASE("caches in memory, clients, replicated servers and unknown paths do not stop the service hosts") {
  CHECK_FALSE(stops("{image: 'redis:7'}"));
  CHECK_FALSE(stops("{image: 'postgres:16', command: psql -h db.example -f /schema.sql}"));
  CHECK_FALSE(stops("{image: 'mongo:7', command: mongod --replSet rs, volumes: ['data:/data/db']}"));
  CHECK_FALSE(stops("{image: 'own:1', volumes: ['/mnt/data:/data']}"));
}

TEST_CASE("each fix that data-on-each-host names lets the plan pass") {
  CHECK_FALSE(stops(kPostgres, "[services.store]\ndata = \"disposable\"\n"));
  CHECK_FALSE(stops(kPostgres + "  # swarmplan: allow data-on-each-host because each host has its own customers"));
  const std::string database = "[database]\nengine = \"postgresql\"\nhost = \"db.example\"\n";
  CHECK_FALSE(stops("{image: 'worker:1'}", database));
  CHECK(stops(kPostgres, database));  // The service may have users that no setting shows.
}

}  // namespace
}  // namespace cli::test::data_on_each_host_test
