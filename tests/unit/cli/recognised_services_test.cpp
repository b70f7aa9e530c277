// These tests check what can and cannot be inferred about a service from its image, labels and variables.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::recognised_services_test {
namespace {

const std::string kWeb = "  web: {image: acme/web, ports: ['80:80'], deploy: {replicas: 2}}\n";

std::string verdict() { return GivenStack::application()["verdict"]["node"]; }

nlohmann::json part(const std::string& id) { return GivenStack::part(GivenStack::application(), id); }

Names quorum_ids() {
  Names ids;
  const nlohmann::json application = GivenStack::application();
  for (const nlohmann::json& each : application["parts"])
    if (each["kind"] == "quorum") ids.push_back(each["id"]);
  return ids;
}

bool lint_names_label() { return has(GivenStack::words({"lint", "stack.yml"}), "[dependency-label-unusable]"); }

/// Returns a service for each name, pinned to a host of that name.
std::string apart(const Names& names, const std::string& keys) {
  std::string services;
  for (const std::string& name : names)
    services +=
        fmt::format("  {0}: {{{1}, deploy: {{placement: {{constraints: [node.hostname == {0}]}}}}}}\n", name, keys);
  return services;
}

}  // namespace

TEST_CASE("a label without effect is reported, and nothing is promised if it might have made the verdict worse") {
  for (const char* keys :
       {"deploy: {labels: [swarmplan.quorum=database]}", "deploy: {labels: [swarmplan.quorum=storage]}",
        "deploy: {labels: ['swarmplan.quorum=raft,swarmplan.needs=2']}", "deploy: {labels: [swarmplan.quorum]}",
        "deploy: {labels: [swarmplan.needs=2]}", "deploy: {labels: ['swarmplan.data: node']}",
        "deploy: {labels: [swarmplan.quorom=raft]}", "deploy: {labels: [Swarmplan.Data=node]}",
        "deploy: {labels: [swarmplan.data=local]}", "labels: [swarmplan.quorum=raft]", "labels: {swarmplan.data: node}",
        "labels: [swarmplan.uses=web]"}) {
    CAPTURE(keys);
    const GivenStack given(kWeb + fmt::format("  ledger: {{image: acme/ledger, {}}}\n", keys));
    CHECK(lint_names_label());
    CHECK(verdict() == "unknown");
  }
}

TEST_CASE("a label without effect that could only have helped leaves the verdict alone") {
  for (const char* keys : {"labels: [swarmplan.optional=true]", "labels: [swarmplan.data=disposable]",
                           "deploy: {labels: [swarmplan.colour=red]}"}) {
    CAPTURE(keys);
    const GivenStack given(kWeb + fmt::format("  ledger: {{image: acme/ledger, {}}}\n", keys));
    CHECK(lint_names_label());
    CHECK(verdict() == "recovers");
  }
  for (const char* keys : {"labels: [swarmplan.uses=web], deploy: {labels: [swarmplan.uses=web]}",
                           "labels: [swarmplan.files=1a2b]", "deploy: {labels: [swarmplan.policy=1]}"}) {
    const GivenStack given(kWeb + fmt::format("  ledger: {{image: acme/ledger, {}}}\n", keys));
    CHECK_FALSE_MESSAGE(lint_names_label(), keys);
  }
}

TEST_CASE("a variable for the registry or the tag does not hide an image") {
  for (const char* form : {"${{REGISTRY}}{}:1", "${{REGISTRY}}/{}:${{TAG}}", "{}:", "/{}:", "{}${{TAG}}"}) {
    CAPTURE(form);
    const auto image = [&](const char* name) { return "image: '" + fmt::format(fmt::runtime(form), name) + "'"; };
    const GivenStack given(kWeb + "  db: {" + image("postgres") + "}\n  charts: {" + image("grafana") + "}\n  edge: {" +
                           image("traefik") + ", ports: ['443:443']}\n" + apart({"k1", "k2", "k3"}, image("etcd")));
    CHECK(has(GivenStack::words({"report", "--details", "stack.yml"}), "Requests go to edge"));
    CHECK(part("db")["fatal_nodes"].size() > 0);
    CHECK(part("charts")["optional"] == true);
    CHECK(quorum_ids() == Names{"k"});
  }
}

TEST_CASE("an own image is a database by its name, or by its folder and a variable") {
  const std::vector<std::pair<std::string, bool>> cases{
      {"image: acme/shop-postgres", true},
      {"image: acme/mysql-custom", true},
      {"image: acme/x, environment: [POSTGRES_PASSWORD=p], volumes: ['data:/var/lib/postgresql/data']", true},
      {"image: '${IMAGE}', environment: [MYSQL_ROOT_PASSWORD=p], volumes: ['data:/var/lib/mysql']", true},
      {"image: acme/x, environment: [POSTGRES_PASSWORD=p], volumes: ['data:/uploads']", false},
      {"image: acme/pg-backup, environment: [POSTGRES_PASSWORD=p], volumes: ['data:/var/lib/postgresql']", false},
      {"image: acme/dns-mysql, environment: [MYSQL_HOST=elsewhere]", false},
      {"image: acme/shop-postgres, command: psql", false},
      {"image: zabbix/zabbix-server-mysql, environment: [MYSQL_ROOT_PASSWORD=p]", false},
      {"image: acme/galera, environment: [MYSQL_ROOT_PASSWORD=p], volumes: ['data:/var/lib/mysql']", true},
      {"image: supabase/postgres-meta", false}};
  for (const auto& each : cases) {
    const GivenStack given("  one: {" + each.first + ", deploy: {replicas: 2}}\n");
    CHECK_MESSAGE(has(GivenStack::words({"lint", "stack.yml"}), "[database-run-twice]") == each.second, each.first);
  }
}

TEST_CASE("a health check, the labels of a proxy or a volume of its own rule out a job") {
  const std::vector<std::pair<std::string, bool>> cases{{"", true},
                                                        {"volumes: ['data1:/shared'], ", true},
                                                        {"healthcheck: {test: [CMD-SHELL, '[ -f /done ]']}, ", true},
                                                        {"healthcheck: {test: [CMD, curl, -f, localhost]}, ", false},
                                                        {"labels: [traefik.enable=true], ", false},
                                                        {"environment: [VIRTUAL_HOST=shop.example], ", false},
                                                        {"volumes: ['data2:/orders'], ", false}};
  for (const auto& each : cases) {
    const GivenStack given("  web: {image: x, volumes: ['data1:/shared']}\n  create-order: {image: x, " + each.first +
                           "deploy: {restart_policy: {condition: on-failure}}}\n");
    CHECK_MESSAGE(part("create-order")["optional"] == each.second, each.first);
  }
}

TEST_CASE("own builds of tools, backups and runners are tools") {
  const std::vector<std::tuple<std::string, std::string, bool>> cases{
      {"prometheus", "image: acme/shop-prometheus", true},
      {"shop-grafana", "image: acme/shop-grafana, volumes: ['data:/var/lib/grafana']", true},
      {"nightly", "image: postgres, command: [sh, -c, 'while true; do pg_dump -h db; sleep 9; done']", true},
      {"backup", "image: alpine, command: /backup.sh", true},
      {"ci", "image: gitlab/gitlab-runner", true},
      {"api", "image: acme/api-prometheus", false},
      {"visualizer", "image: acme/audio-visualizer", false},
      {"sync-to-grafana", "image: acme/sync-to-grafana, volumes: ['data:/grafana']", false},
      {"backup", "image: acme/backup-api", false},
      {"backup", "image: postgres", false},
      {"api", "image: acme/api, command: [sh, -c, 'pg_dump > old; serve']", false}};
  for (const auto& [name, keys, tool] : cases) {
    const std::string service = fmt::format("  {}: {{{}}}\n", name, keys);
    const GivenStack given(kWeb + service);
    CHECK_MESSAGE(part(name)["optional"] == tool, service);
  }
  const GivenStack given("  ci: {image: gitlab/gitlab-runner}\n  engine: {image: 'docker:dind'}\n");
  CHECK(part("ci")["optional"] == false);
}

TEST_CASE("a store does not use what the variables of the application name") {
  const std::string shared = "environment: [DB_HOST=db, REDIS_HOST=cache, ETCD_HOST=keys, DB_SCHEMAS=web]}\n";
  const GivenStack given(kWeb + "  api: {image: acme/api, " + shared + "  db: {image: spilo, " + shared +
                         "  cache: {image: redis, " + shared + "  keys: {image: etcd}\n" +
                         "  copy: {image: redis, environment: [SOURCE_HOST=cache]}\n");
  CHECK(part("api")["uses"].size() == 3);
  CHECK(part("db")["uses"] == Names{"keys"});
  CHECK(part("cache")["uses"].empty());
  CHECK(part("copy")["uses"] == Names{"cache"});
}

TEST_CASE("a server with the name of a replica set completes it, whatever it is called") {
  const std::vector<std::tuple<Names, std::string, bool>> cases{{{"m1", "m2", "judge"}, "books", true},
                                                                {{"m1", "m2", "judge"}, "rs0", true},
                                                                {{"m1", "m2", "m3", "users"}, "rs0", false},
                                                                {{"a1", "a2", "b1", "b2", "judge"}, "books", false}};
  for (const auto& [names, set, survives] : cases) {
    const std::string services = apart(names, "image: mongo, command: --replSet " + set);
    const GivenStack given(services);
    CHECK_MESSAGE((verdict() == "works") == survives, services);
  }
}

TEST_CASE("Patroni with its own Raft is recognised in an image of any name") {
  for (const std::string image : {"acme/postgresql-patroni-raft", "acme/ha"}) {
    const GivenStack given(
        apart({"pg1", "pg2", "pg3"},
              "image: " + image + ", environment: {PATRONI_RAFT_PARTNER_ADDRS: 'pg1:2222,pg2:2222,pg3:2222'}"));
    CHECK_MESSAGE(has(GivenStack::words({"report", "--details", "stack.yml"}), "needs 2 of its 3 members"), image);
    CHECK(verdict() == "works");
  }
}

TEST_CASE("the id of a cluster is not that of another service, and does not depend on the order") {
  const auto set = [](const Names& names, const std::string& name) {
    return apart(names, "image: mongo, command: --replSet " + name);
  };
  const auto ids_of = [](const std::string& services) {
    const GivenStack given(services);
    Names ids = quorum_ids();
    std::ranges::sort(ids);
    return ids;
  };
  CHECK(ids_of(set({"db1", "db2", "db3"}, "a") + "  db: {image: haproxy}\n") == Names{"db-cluster"});
  CHECK(ids_of(set({"db", "db-east", "db-west"}, "a")) == Names{"db"});
  CHECK(ids_of(set({"db-west", "db-east", "db"}, "a")) == Names{"db"});
  CHECK(ids_of(set({"m1", "m2", "m3"}, "a") + set({"m4", "m5", "m6"}, "b")) == Names{"m", "m-b"});
  CHECK(ids_of(set({"m6", "m5", "m4"}, "b") + set({"m3", "m2", "m1"}, "a")) == Names{"m", "m-b"});
}

}  // namespace cli::test::recognised_services_test
