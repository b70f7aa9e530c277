// The data of a store is safe only if a mount covers its data folder.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::data_folder_test {
namespace {

std::string store_on_nfs(const std::string& image, const std::string& target, const std::string& more = "") {
  return fmt::format("  db: {{image: '{}', volumes: ['/mnt/nfs/db:{}'], {}}}\n", image, target, more);
}

struct Mounted {
  const char *image, *target, *more, *state;
};

TEST_CASE("the folder depends on the product, its major version and its settings") {
  const std::vector<Mounted> cases{
      {"postgres:17", "/var/lib/postgresql/data", "", "recovers"},
      {"postgres:17", "/var/lib/postgresql/data/", "", "recovers"},
      {"postgres:17", "/import", "", "may_stop"},
      {"postgres:17-alpine", "/var/lib/postgresql", "", "may_stop"},
      {"postgres:17", "/var/lib/postgresql", "environment: [PGDATA=/var/lib/postgresql/main]", "recovers"},
      {"postgres:17", "/var/lib/postgresql/data", "environment: [PGDATA=/srv/pg]", "may_stop"},
      {"postgres:17", "/srv", "command: 'postgres -c data_directory=/srv/pg'", "recovers"},
      {"postgres:18.1", "/var/lib/postgresql", "", "recovers"},
      {"postgres:18.1", "/var/lib/postgresql/data", "", "may_stop"},
      {"postgres:18.1", "/var/lib/postgresql/data", "environment: [PGDATA=/var/lib/postgresql/data]", "recovers"},
      {"pgvector/pgvector:0.8.0-pg17", "/var/lib/postgresql", "", "may_stop"},
      {"bitnami/postgresql:16", "/var/lib/postgresql/data", "", "may_stop"},
      {"bitnami/postgresql:16", "/bitnami/postgresql", "", "recovers"},
      {"mysql:8.4", "/var/lib/mysql-files", "", "may_stop"},
      {"mysql:8.4", "/db", "command: --datadir=/db/files", "recovers"},
      {"mariadb:11", "/var/lib/mysql", "", "recovers"},
      {"linuxserver/mariadb", "/config", "", "recovers"},
      {"mongo:7", "/data", "", "may_stop"},
      {"mongo:7", "/data/db", "", "recovers"},
      {"mongo:7", "/data/configdb", "command: mongod --configsvr", "recovers"},
      {"mongo:7", "/data/db", "command: mongod --configsvr", "may_stop"},
      {"postgres:17", "/var/lib/postgresql/data:ro', '/mnt/nfs/import:/import", "", "may_stop"},
      {"redis:7", "/var/lib/redis", "", "may_stop"},
      {"redis:7", "/var/lib/redis", "command: [redis-server, --save, '']", "recovers"},
      {"redis:7", "/var/lib/redis", "command: 'redis-server --dir /var/lib/redis'", "recovers"},
      {"shop/postgres:17", "/import", "", "unknown"},
      {"shop/postgres:17", "/bitnami/postgresql", "", "recovers"},
      {"postgres:17", "/srv", "environment: ['PGDATA=${WHERE}']", "unknown"},
      {"postgres:17", "/import", "deploy: {labels: [swarmplan.data=all]}", "may_stop"},
      {"shop/postgres:17", "/import", "deploy: {labels: [swarmplan.data=all]}", "recovers"},
      {"postgres:latest", "/var/lib/postgresql/data", "", "may_stop"},
      {"postgres:alpine", "/var/lib/postgresql", "", "recovers"},
      {"dhi.io/postgres:17", "/var/lib/postgresql/17/data", "", "recovers"},
      {"dhi.io/postgres:17", "/var/lib/postgresql/data", "", "may_stop"},
      {"appwrite/postgres:0.1.0", "/var/lib/postgresql", "", "recovers"},
      {"appwrite/postgres:0.1.0", "/var/lib/postgresql/data", "", "may_stop"},
      {"shop/postgres:17", "/var/lib/postgresql", "", "unknown"},
      {"mongodb/mongodb-community-server:8.0-ubi9", "/var/lib/mongodb", "", "may_stop"},
      {"percona/percona-server-mongodb:7", "/data/db", "", "recovers"},
      {"percona/percona-server-mongodb:7", "/backup", "", "may_stop"},
      {"mssql/server:2022-latest", "/import", "", "may_stop"},
      {"mssql/server:2022-latest", "/var/opt/mssql", "", "recovers"},
      {"gvenzl/oracle-free:23", "/import", "", "may_stop"},
      {"neo4j:5", "/backup", "", "may_stop"},
      {"neo4j:5", "/var/lib/neo4j/data", "", "recovers"},
      {"neo4j:5", "/backup", "command: neo4j-admin database dump", "recovers"},
      {"neo4j:5", "/backup", "command: 'sh -c \"neo4j-admin dbms set-initial-password x && neo4j console\"'",
       "may_stop"},
      {"couchdb:3", "/srv/couch', './dirs.ini:/opt/couchdb/etc/local.d/dirs.ini:ro", "", "unknown"},
      {"docker.gitea.com/gitea:1.24-rootless", "/data", "", "may_stop"},
      {"minio/minio", "/bitnami/minio/data", "command: server /data", "may_stop"},
      {"minio/minio", "/export", "command: 'server --address :9000 /export'", "recovers"},
      {"minio/minio", "/backup", "command: server /data", "may_stop"},
      {"minio/minio", "/export", "command: 'server --quiet --console-address :9001 /data'", "may_stop"},
      {"minio/minio", "/data", "command: server --certs-dir /certs --sftp=ssh-private-key=/key /data", "recovers"},
      {"minio/minio", "/data", "command: server /data/1 /data/2 --certs-dir /certs", "recovers"},
      {"minio/minio", "/data", "command: server --address= --certs-dir /certs /data", "recovers"},
      {"minio/minio", "/data", "entrypoint: [sh, -c, 'minio server /data; /bin/sleep 5']", "recovers"},
      {"minio/minio", "/data", "entrypoint: [sh, -c, 'sleep 1; minio server /data /more']", "may_stop"},
      {"minio/minio", "/d1", "command: server /d1 /d2 /d3 /d4", "may_stop"},
      {"gitea/gitea:1.22", "/backup", "", "may_stop"},
      {"azure-sql-edge", "/import", "", "may_stop"},
      {"influxdb:2.7", "/var/lib/influxdb", "", "may_stop"},
      {"influxdb:1.8", "/var/lib/influxdb", "", "recovers"},
      {"couchdb:3", "/backup", "", "may_stop"},
      {"bitnamilegacy/couchdb:3", "/bitnami/couchdb", "", "recovers"},
      {"gitea/gitea:1.22", "/dat", "", "may_stop"},
      {"gitea/gitea:1.22", "/data", "", "recovers"},
      {"gitea/gitea:1.22-rootless", "/data", "", "may_stop"},
      {"forgejo/forgejo:9-rootless", "/var/lib/gitea", "", "recovers"},
      {"jenkins/jenkins:lts", "/jenkins", "", "may_stop"},
      {"redis/redis-stack-server:7.4.0-v3", "/srv/queue", "", "may_stop"},
      {"redis/redis-stack-server:7.4.0-v3", "/srv/queue", "environment: [REDIS_ARGS=--dir /srv/queue]", "recovers"},
      {"redis:7", "/store", "working_dir: /store", "recovers"},
      {"redis:7", "/data", "working_dir: /tmp", "may_stop"},
  };
  for (const Mounted& each : cases) {
    const std::string service = store_on_nfs(each.image, each.target, each.more);
    const GivenStack given(service);
    CHECK_MESSAGE(GivenStack::application({"cluster.toml"})["verdict"]["node"] == each.state, service);
  }
}

TEST_CASE("the report and lint name the folder, and the data counts as lost") {
  const GivenStack given(store_on_nfs("postgres:17", "/var/lib/postgresql"));
  const nlohmann::json db = GivenStack::part(GivenStack::application(), "db");
  CHECK(db["restarts_empty"] == true);
  CHECK(db["data_lost"]["node"] == "all");
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "mount its volume at /var/lib/postgresql/data"));
  CHECK(has(GivenStack::words({"lint", "stack.yml"}), "data-folder-not-mounted"));
}

TEST_CASE("an application with a known data folder loses its data if it has no mount") {
  const GivenStack given(
      "  git: {image: 'gitea/gitea:1.22'}\n  web: {image: 'httpd:2'}\n"
      "  ci: {image: jenkins/jenkins, deploy: {labels: [swarmplan.data=disposable]}}\n");
  const nlohmann::json application = GivenStack::application();
  CHECK(GivenStack::part(application, "git")["data_lost"]["node"] == "all");
  CHECK_FALSE(GivenStack::part(application, "web").contains("data_without_volume"));
  CHECK_FALSE(GivenStack::part(application, "ci").contains("data_without_volume"));
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "git has no volume for its data, and loses it"));
}

TEST_CASE("the newest PostgreSQL refuses a mount at the older folder") {
  const GivenStack given(store_on_nfs("postgres", "/var/lib/postgresql/data"));
  CHECK(has(GivenStack::words({"lint", "stack.yml"}),
            "PostgreSQL 18 and later refuse to start with a mount at /var/lib/postgresql/data"));
}

TEST_CASE("a tag that does not show the major version makes it a condition") {
  const auto report = [](const char* image, const char* target) {
    const GivenStack given(store_on_nfs(image, target));
    return GivenStack::words({"report", "stack.yml"});
  };
  CHECK(has(report("postgres:${TAG}", "/var/lib/postgresql/data"), "db runs PostgreSQL 17 or older"));
  CHECK(has(report("postgres:${TAG}", "/var/lib/postgresql"), "db runs PostgreSQL 18 or later"));
  CHECK_FALSE(has(report("postgres", "/var/lib/postgresql"), "runs PostgreSQL"));
}

}  // namespace
}  // namespace cli::test::data_folder_test
