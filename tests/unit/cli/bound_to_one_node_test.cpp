// These tests cover three things other than mounts that tie a service to one node: SQLite, a server on that node, and a
// local image.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::bound_to_one_node_test {
namespace {

std::string service(const std::string& keys) { return "  app: {ports: ['80:80'], " + keys + "}\n"; }

/// Returns the severity of the rule's finding, or an empty string if there is none.
std::string severity_of(const std::string& rule, const std::string& keys) {
  const GivenStack given(service(keys));
  const nlohmann::json result = GivenStack::json_of({"lint", "stack.yml"});
  for (const nlohmann::json& finding : result["findings"])
    if (finding["rule"] == rule) return finding["severity"];
  return "";
}

std::string conditions_of(const std::string& keys, const std::string& others = "") {
  const GivenStack given(service(keys) + others);
  return GivenStack::application()["only_if"].dump();
}

std::string state_of(const std::string& keys) {
  const GivenStack given(service(keys));
  return GivenStack::application()["verdict"]["node"];
}

TEST_CASE("SQLite on network storage is known by the settings and by the image") {
  struct Row {
    std::string image, environment, folder, severity;
  };
  const Row rows[] = {
      {"shop/app:1", "'DATABASE_URL=sqlite:////data/app.db?timeout=5'", "/data", "warning"},
      {"shop/app:1", "DB=./data/app.sqlite3", "/app/data", "warning"},
      {"shop/app:1", "'DB=Data Source=/data/app.db;Cache=Shared'", "/data", "info"},
      {"shop/app:1", "DB_TYPE=sqlite", "/data", "info"},
      {"shop/app:1", "'DATABASE_URL=sqlite:////cache/app.db'", "/data", ""},
      {"shop/app:1", "'DATABASE_URL=sqlite://:memory:'", "/data", ""},
      {"shop/app:1", "'DATABASE_URL=postgres://main.db/data/app.db'", "/data", ""},
      {"shop/app:1", "DB=/data/app.sqlite", "/data:ro", ""},
      {"louislam/uptime-kuma:1", "", "/app/data", "warning"},
      {"louislam/uptime-kuma:2", "", "/app/data", "info"},
      {"louislam/uptime-kuma:2", "UPTIME_KUMA_DB_TYPE=mariadb", "/app/data", ""},
      {"vaultwarden/server", "", "/data", "warning"},
      {"vaultwarden/server", "DATABASE_URL_FILE=/run/secrets/url", "/data", ""},
      {"lscr.io/linuxserver/sonarr", "", "/config", "warning"},
      {"lscr.io/linuxserver/sonarr", "", "/tv", ""},
      {"gitea/gitea", "", "/data", "info"},
      {"gitea/gitea", "GITEA__database__DB_TYPE=sqlite3", "/data", "warning"},
      {"gitea/gitea", "GITEA__database__DB_TYPE=postgres", "/data", ""},
      {"ghost", "", "/var/lib/ghost/content", ""},
      {"ghost", "database__client=sqlite3", "/var/lib/ghost/content", "warning"},
  };
  for (const Row& row : rows) {
    const std::string keys = "image: '" + row.image + "', environment: [" + row.environment +
                             "], volumes: ['/mnt/nfs/app:" + row.folder + "']";
    CAPTURE(keys);
    CHECK(severity_of("sqlite-on-network-storage", keys) == row.severity);
    CHECK(has(conditions_of(keys), "SQLite") == !row.severity.empty());
  }
}

TEST_CASE("a folder that is declared shared, or that the report asks about, is network storage for SQLite") {
  const GivenStack given(service("image: vaultwarden/server, volumes: ['/srv/tank/vault:/data']"));
  CHECK(has(GivenStack::words({"report", "stack.yml", "--shared", "/srv/tank"}), "corrupt the SQLite database of app"));
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "corrupt the SQLite database of app"));
  CHECK_FALSE(has(GivenStack::words({"lint", "stack.yml"}), "sqlite-on-network-storage"));
}

TEST_CASE("several tasks of SQLite or of a program for one replica get no promise") {
  const std::string sqlite = "image: shop/app:1, environment: [DB=/data/app.sqlite], volumes: ['/mnt/nfs/app:/data']";
  CHECK(state_of(sqlite) == "recovers");
  CHECK(state_of(sqlite + ", deploy: {replicas: 2}") == "unknown");
  CHECK(state_of(sqlite + ", deploy: {mode: global}") == "unknown");
  CHECK(severity_of("replicas-not-supported",
                    sqlite + ", deploy: {replicas: 2, placement: {constraints: [node.hostname == a]}}")
            .empty());
  const std::string manager =
      "image: jc21/nginx-proxy-manager, environment: [DB_MYSQL_HOST=db.example.com], "
      "volumes: ['/mnt/nfs/app:/data', '/mnt/nfs/certificates:/etc/letsencrypt']";
  CHECK(state_of(manager) == "recovers");
  CHECK(state_of(manager + ", deploy: {replicas: 3}") == "unknown");
  CHECK(severity_of("replicas-not-supported", manager + ", deploy: {replicas: 3}") == "warning");
}

TEST_CASE("a server on the node of the task is a condition") {
  const auto has_condition = [](const std::string& keys, const std::string& others = "") {
    return has(conditions_of("image: shop/app:1, " + keys, others), "runs on every node that may run");
  };
  CHECK(has_condition("environment: ['DB=postgres://app@host.docker.internal/app']"));
  CHECK(has_condition("command: [--cache, '172.17.0.1:6379']"));
  CHECK(has_condition("extra_hosts: ['legacy:host-gateway']"));
  CHECK(has_condition("extra_hosts: {legacy: 172.17.0.1}"));
  CHECK_FALSE(has_condition("environment: [DB_HOST=172.17.0.10, TRUSTED_PROXIES=172.17.0.1]"));
  CHECK_FALSE(has_condition("environment: [DB=host.docker.internal], extra_hosts: ['host.docker.internal:192.0.2.7']"));
  CHECK_FALSE(has_condition("environment: [DB=host.docker.internal], deploy: {mode: global}"));
  CHECK_FALSE(has_condition("environment: ['API=172.17.0.1:81']", "  api: {image: shop/api:1, ports: ['81:80']}\n"));
}

TEST_CASE("an image that no registry has is a condition") {
  for (const std::string image : {"shop-web:latest", "backend", "local/web:2", "${IMAGE:-web}:1"})
    CHECK_MESSAGE(has(conditions_of("image: '" + image + "'"), "on every node, because no registry has"), image);
  for (const std::string image : {"nginx", "eclipse-temurin:21", "library/httpd", "shop/web", "registry.example/web"})
    CHECK_MESSAGE(conditions_of("image: '" + image + "'") == "[]", image);
  CHECK(has(conditions_of("image: shop-web, build: ."), "you build or load shop-web on every node"));
}

}  // namespace
}  // namespace cli::test::bound_to_one_node_test
