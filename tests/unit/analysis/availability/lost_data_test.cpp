// These tests check which data report and simulate call lost if a node or a zone never returns.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <regex>

#include "tests/support/given_stack.hpp"

namespace cli::test::lost_data_test {
namespace {

nlohmann::json lost_by_level(const std::string& id, const Names& files = {"cluster.toml"}) {
  return GivenStack::part(GivenStack::application(files), id).value("data_lost", nlohmann::json());
}

nlohmann::json by_level(const char* node, const char* zone) { return {{"node", node}, {"zone", zone}}; }

std::string lost_after(const std::string& id, const Names& options) {
  Names arguments{"simulate", "cluster.toml"};
  arguments.insert(arguments.end(), options.begin(), options.end());
  return GivenStack::part(GivenStack::json_of(arguments), id).at("data_lost");
}

/// Returns the three services pg1 to pg3, which are pinned to a1, b1 and c1.
std::string patroni(const std::string& configuration) {
  std::string services;
  for (const auto& [number, host] : {std::pair{1, "a1"}, {2, "b1"}, {3, "c1"}})
    services += fmt::format(R"(  pg{0}:
    image: patroni:4
    environment: {{PATRONI_SCOPE: pg, PATRONI_NAME: pg{0}, PATRONI_CONFIGURATION: "{2}"}}
    volumes: ['data{0}:/var/lib/postgresql']
    deploy: {{placement: {{constraints: [node.hostname == {1}]}}}}
)",
                            number, host, configuration);
  return services;
}

TEST_CASE("a volume is lost with the place that holds it") {
  const GivenStack given(R"(  web: {image: shop/web:1}
  db: {image: 'postgres:16', volumes: ['data1:/var/lib/postgresql/data'],
       deploy: {placement: {constraints: [node.hostname == a1]}}}
  block: {image: shop/block:1, volumes: ['data2:/d'], deploy: {labels: [swarmplan.data=zone]}}
  files: {image: shop/files:1, volumes: ['/mnt/nfs/files:/files']}
  queue: {image: 'rabbitmq:4'}
  thumbnails: {image: shop/thumbnails:1, volumes: ['data3:/d'], deploy: {labels: [swarmplan.data=disposable]}}
  dump: {image: prodrigestivill/postgres-backup-local}
)");
  CHECK(lost_by_level("db") == by_level("all", "all"));
  CHECK(lost_by_level("queue") == by_level("all", "all"));
  CHECK(lost_by_level("block") == by_level("none", "all"));
  CHECK(lost_by_level("files") == by_level("none", "none"));
  CHECK(lost_by_level("web").is_null());
  CHECK(lost_by_level("thumbnails").is_null());
  const std::string report = GivenStack::words({"report", "--details", "cluster.toml"});
  CHECK(has(report, "files is as safe as its network storage"));
  CHECK(has(report, "This does not count the backups that dump makes."));

  CHECK(lost_after("db", {"--fail", "a1"}) == "all");
  CHECK(lost_after("db", {"--fail", "b1"}) == "none");
  CHECK(lost_after("db", {"--drain", "a1"}) == "none");
  CHECK(has(GivenStack::words({"simulate", "cluster.toml", "--fail", "a1"}), "Data: if a1 never returns, "));
}

TEST_CASE("only settings that show synchronous replication promise that nothing is lost") {
  for (const auto& [configuration, lost] : {std::pair{"synchronous_mode: true", "none"},
                                            {"synchronous_mode: false", "recent"},
                                            {"{synchronous_mode: true, synchronous_commit: local}", "recent"},
                                            {"{synchronous_mode: true, synchronous_commit: false}", "recent"},
                                            {"{synchronous_mode: true, synchronous_commit: $COMMIT}", "unknown"},
                                            {"{synchronous_mode: true, tags: {nosync: true}}", "recent"},
                                            {"ttl: 30", "unknown"},
                                            {"", "unknown"}}) {
    const std::string shown = configuration;
    INFO(shown);
    const GivenStack given(patroni(configuration));
    CHECK(lost_by_level("pg") == by_level(lost, lost));
    CHECK(lost_by_level("pg1").is_null());
  }
  const GivenStack given(patroni("synchronous_mode: true"));
  CHECK(lost_after("pg", {"--fail", "a1", "--fail", "b1"}) == "recent");
  CHECK(lost_after("pg", {"--fail", "a1", "--fail", "b1", "--fail", "c1"}) == "all");
}

TEST_CASE("storage that outlives the loss does not have the writes that a standby or a file had not yet got") {
  const std::string cache = "  cache: {image: 'redis:7', volumes: ['/mnt/nfs/cache:/data']}\n";
  for (const auto& [configuration, lost] :
       {std::pair{"synchronous_mode: true", "none"}, {"synchronous_mode: false", "recent"}, {"", "unknown"}}) {
    const std::string shown = configuration;
    INFO(shown);
    const GivenStack given(std::regex_replace(patroni(configuration), std::regex("'data"), "'/mnt/nfs/pg") + cache);
    CHECK(lost_by_level("pg") == by_level(lost, lost));
    CHECK(lost_by_level("cache") == by_level("recent", "recent"));
  }
}

TEST_CASE("an arbiter has no copy of the data") {
  std::string services = R"(  arb: {image: bitnami/mariadb-galera, command: [garbd, -a, 'gcomm://g1,g2', -g, galera],
        deploy: {placement: {constraints: [node.hostname == b1]}}}
)";
  for (const int number : {1, 2})
    services += fmt::format(R"(  g{0}:
    image: bitnami/mariadb-galera
    environment: {{MARIADB_GALERA_CLUSTER_ADDRESS: 'gcomm://g1,g2,arb'}}
    volumes: ['data{0}:/bitnami/mariadb']
    deploy: {{placement: {{constraints: [node.hostname == a{0}]}}}}
)",
                            number);
  const GivenStack given(services);
  CHECK(lost_by_level(GivenStack::part(GivenStack::application(), "g1").at("member_of")) == by_level("none", "all"));
}

TEST_CASE("a database outside the Swarm loses all with its only place, and its backups are named") {
  const std::string database = "[database]\nengine = \"postgresql\"\nbackups = [\"far\"]\nfailover = \"automatic\"\n";
  const std::string web = "  web: {image: shop/web:1}\n";
  {
    const GivenStack given(web, database + "regions = [\"a\"]\n");
    CHECK(lost_by_level("database") == by_level("none", "all"));
    CHECK(has(GivenStack::words({"report", "--details", "cluster.toml"}), "the backups of the database in far."));
  }
  const GivenStack given(web, database + "regions = [\"a\", \"b\"]\n");
  CHECK(lost_by_level("database") == by_level("none", "unknown"));
}

}  // namespace
}  // namespace cli::test::lost_data_test
