// These tests check the rule database-without-password on settings that the official entrypoint scripts accept, and on
// input that does not show all settings.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/support/judge.hpp"
#include "tests/support/outcome.hpp"

namespace planner::test::database_password_test {
namespace {

using cli::test::run;
using Findings = std::vector<text::Finding>;
using Json = nlohmann::json;

constexpr std::string_view kRule = "database-without-password";
constexpr std::string_view kCondition = "you give db a password, or every task finds an existing database";

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

std::string stack_with(const std::string& keys) {
  return "services:\n  db: {" + keys + "}\nsecrets: {pw: {external: true}}\nconfigs: {c: {external: true}}\n";
}

Findings found(const std::string& keys, const std::string& env_file = "") {
  const std::string stack = stack_with(keys);
  const std::vector<text::SourceFile> files{{"db.env", env_file}};
  return only(judge_file({"stack.yml", stack}, files), kRule);
}

void check_each(std::size_t findings, std::initializer_list<const char*> services) {
  for (const std::string keys : services) CHECK_MESSAGE(found(keys).size() == findings, keys);
}

std::string dump_with(const Json& container) {
  const Json node{{"ID", "ida"},
                  {"Spec", {{"Role", "manager"}, {"Availability", "active"}}},
                  {"Description", {{"Hostname", "a"}, {"Engine", {{"EngineVersion", "28.5.2"}}}}},
                  {"Status", {{"State", "ready"}}},
                  {"ManagerStatus", {{"Leader", true}, {"Reachability", "reachable"}, {"Addr", "10.0.0.1:2377"}}}};
  Json service{{"ID", "iddb"}, {"Spec", {{"Name", "db"}, {"Mode", {{"Replicated", {{"Replicas", 1}}}}}}}};
  service["Spec"]["TaskTemplate"]["ContainerSpec"] = container;
  return Json::array({node, service}).dump();
}

bool is_reported_in_dump(const Json& container) { return has(run({"lint", "-"}, dump_with(container)).out, kRule); }

}  // namespace

TEST_CASE("each variable that an entry script takes is enough") {
  for (const std::string variable :
       {"POSTGRES_PASSWORD=x", "POSTGRES_PASSWORD_FILE=/x", "POSTGRES_HOST_AUTH_METHOD=trust"})
    CHECK_MESSAGE(found("image: 'postgres:17', environment: [" + variable + "]").empty(), variable);
  for (const std::string name : {"MYSQL_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD_FILE", "MYSQL_RANDOM_ROOT_PASSWORD",
                                 "MYSQL_ALLOW_EMPTY_PASSWORD"}) {
    CHECK_MESSAGE(found("image: mysql, environment: [" + name + "=no]").empty(), name);
    CHECK_MESSAGE(found("image: mariadb, environment: [" + name + "=no]").empty(), name);
  }
  for (const std::string name :
       {"MARIADB_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_FILE", "MARIADB_ROOT_PASSWORD_HASH",
        "MARIADB_ROOT_PASSWORD_HASH_FILE", "MARIADB_RANDOM_ROOT_PASSWORD", "MARIADB_ALLOW_EMPTY_ROOT_PASSWORD"}) {
    CHECK_MESSAGE(found("image: 'mariadb:11.4', environment: [" + name + "=x]").empty(), name);
    const Findings of_mysql = found("image: 'mysql:8.4', environment: [" + name + "=x]");
    REQUIRE(of_mysql.size() == 1);
    CHECK(has(of_mysql[0].help, "This image does not read " + name));
  }
}

TEST_CASE("other variables and empty values are not a password") {
  check_each(1, {"image: postgres", "image: postgres, environment: [POSTGRES_HOST_AUTH_METHOD=md5, PGPASSWORD=x]",
                 "image: mysql, environment: [MYSQL_PASSWORD=x, MYSQL_ALLOW_EMPTY_PASSWORD_FILE=/x]",
                 "image: mariadb, environment: [MARIADB_ALLOW_EMPTY_PASSWORD=yes]"});
  for (const std::string value : {"''", "'${PASSWORD:-}'"}) {
    const Findings findings = found("image: postgres, environment: {POSTGRES_PASSWORD: " + value + "}");
    REQUIRE(findings.size() == 1);
    CHECK(findings[0].message ==
          "unless the shell that deploys sets it, services.db has an empty POSTGRES_PASSWORD, so PostgreSQL does not "
          "start on an empty volume");
  }
}

TEST_CASE("a value that only the deploy knows may be a password") {
  check_each(0, {"image: postgres, environment: [POSTGRES_PASSWORD]", "image: postgres, environment: ['${ENTRY}']",
                 "image: postgres, environment: {POSTGRES_PASSWORD: null}",
                 "image: postgres, environment: {POSTGRES_PASSWORD: '${X}'}",
                 "image: postgres, environment: {POSTGRES_PASSWORD: '${X:-x}'}",
                 "image: postgres, environment: {POSTGRES_HOST_AUTH_METHOD: '${X}'}"});
}

TEST_CASE("the release of an image decides which password it needs") {
  check_each(0, {"image: 'postgres:9.3'", "image: 'postgres:9.6.16'", "image: 'postgres:11.6-alpine'",
                 "image: 'postgres:12.1'", "image: 'mariadb:10.5', environment: [MARIADB_ROOT_PASSWORD=x]"});
  check_each(1, {"image: 'postgres:9'", "image: 'postgres:9.6'", "image: 'postgres:11.7'", "image: 'postgres:12'",
                 "image: 'postgres:${TAG}'", "image: 'mysql:5.5'",
                 "image: 'mariadb:10.2', environment: [MARIADB_ROOT_PASSWORD_HASH=x]"});
  const std::string digest = "@sha256:" + std::string(64, 'a');
  CHECK(found("image: 'postgres:11" + digest + "'").empty());
  CHECK(found("image: 'postgres:13" + digest + "'").size() == 1);
  const Findings old = found("image: 'mariadb:10.4.12', environment: [MARIADB_ROOT_PASSWORD=x]");
  REQUIRE(old.size() == 1);
  CHECK(old[0].help.starts_with("set MYSQL_ROOT_PASSWORD,"));
}

TEST_CASE("only the official entry script asks for a password, and only before it starts the server") {
  check_each(1, {"image: docker.io/library/postgres", "image: postgres, command: 'postgres -c fsync=on'",
                 "image: mysql, command: [--skip-log-bin]", "image: mariadb, command: mysqld",
                 "image: mariadb, configs: [{source: c, target: /docker-entrypoint-initdb.d/a.sql}]",
                 "image: mysql, volumes: ['/srv/init:/docker-entrypoint-initdb.d']"});
  check_each(0, {"image: bitnami/postgresql", "image: shop/postgres", "image: registry.example/postgres",
                 "image: 'postgres:dev'", "image: 'postgres:17-shop'", "image: postgres, command: pg_dump -h db",
                 "image: postgres, command: [sh, -c, postgres]", "image: mysql, command: /usr/sbin/mysqld",
                 "image: mysql, command: mysqld --version", "image: mysql, command: '${COMMAND}'",
                 "image: postgres, entrypoint: /start.sh", "image: postgres, deploy: {replicas: 0}",
                 "image: postgres, configs: [{source: c, target: /usr/local/bin/docker-entrypoint.sh}]",
                 "image: postgres, volumes: ['/srv/bin:/usr/local/bin']",
                 "image: mariadb, volumes: ['/srv/init:/docker-entrypoint-initdb.d']",
                 "image: mariadb, volumes: ['/srv/a:/docker-entrypoint-initdb.d/a.tar.zst']"});
}

TEST_CASE("an env file counts if it has the password, or cannot be read") {
  CHECK(found("image: postgres, env_file: db.env", "POSTGRES_PASSWORD=x\n").empty());
  CHECK(found("image: postgres, env_file: db.env", "POSTGRES_PASSWORD\n").empty());
  CHECK(found("image: postgres, env_file: [db.env, missing.env]").empty());
  CHECK(found("image: postgres, env_file: '${FILE}'").empty());
  CHECK(found("image: postgres, env_file: db.env", "POSTGRES_USER=x\n").size() == 1);
  CHECK(found("image: postgres, env_file: [db.env]", "POSTGRES_PASSWORD=x\nPOSTGRES_PASSWORD=\n").size() == 1);
  CHECK(found("image: postgres, env_file: db.env, environment: [POSTGRES_PASSWORD=]", "POSTGRES_PASSWORD=x").size() ==
        1);
}

TEST_CASE("among several secrets, the fix names only that of the password") {
  CHECK(
      found("image: postgres, secrets: [user, postgres_password]").at(0).help.find("/run/secrets/postgres_password") !=
      std::string::npos);
  CHECK(found("image: postgres, secrets: [user, key]").at(0).help.find("/run/secrets") == std::string::npos);
}

TEST_CASE("the fix says that a secret needs a variable") {
  const Findings findings = found("image: postgres, secrets: [pw]");
  REQUIRE(findings.size() == 1);
  CHECK(findings[0].help ==
        "set POSTGRES_PASSWORD, or set POSTGRES_PASSWORD_FILE to the path of a secret, such as /run/secrets/pw. The "
        "image does not read a secret that no variable names");
}

TEST_CASE("a missing password is a condition that a later file removes, and lint passes") {
  const cli::test::TemporaryFolder folder;
  const cli::test::WorkingFolder working(folder.path);
  folder.write("a.yml", stack_with("image: 'postgres:17', environment: [POSTGRES_PASSWORD=], "
                                   "volumes: ['/mnt/nfs/db:/var/lib/postgresql/data']"));
  folder.write("b.yml", "services: {db: {env_file: db.env}}\n");
  folder.write("db.env", "POSTGRES_PASSWORD=x\n");
  const cli::test::Outcome alone = run({"lint", "a.yml"});
  CHECK(has(alone.out, kRule));
  CHECK(alone.code == 0);
  CHECK_FALSE(has(run({"lint", "-c", "a.yml", "-c", "b.yml"}).out, kRule));
  const Json before = Json::parse(run({"report", "a.yml", "--format", "json"}).out)["application"];
  const Json after = Json::parse(run({"report", "a.yml", "b.yml", "--format", "json"}).out)["application"];
  CHECK(has(before["only_if"].dump(), kCondition));
  CHECK_FALSE(has(after["only_if"].dump(), kCondition));
  CHECK(before["verdict"] == after["verdict"]);
}

TEST_CASE("a database of a spec needs a password too") {
  const std::string spec =
      "[eu]\na = { managers = 1, workers = 1 }\n[services.db]\nimage = \"mysql:8.4\"\nreplicas = 1\n";
  CHECK(only(judge_spec(spec), kRule).size() == 1);
  CHECK(only(judge_spec(spec + "env = { MYSQL_ROOT_PASSWORD = \"x\" }\n"), kRule).empty());
}

TEST_CASE("a value that a snapshot hides may be a password") {
  CHECK(is_reported_in_dump({{"Image", "postgres:17"}, {"Env", {"POSTGRES_USER"}}}));
  CHECK(is_reported_in_dump({{"Image", "postgres:17"}, {"Env", {"POSTGRES_PASSWORD="}}}));
  CHECK_FALSE(is_reported_in_dump({{"Image", "postgres:17"}, {"Env", {"POSTGRES_PASSWORD"}}}));
  CHECK_FALSE(is_reported_in_dump({{"Image", "postgres:17"}, {"Env", {"POSTGRES_HOST_AUTH_METHOD"}}}));
  const Json script{{"ConfigName", "c"}, {"File", {{"Name", "/usr/local/bin/docker-entrypoint.sh"}}}};
  CHECK_FALSE(is_reported_in_dump({{"Image", "postgres:17"}, {"Configs", Json::array({script})}}));
  CHECK(has(run({"report", "-", "--format", "json"}, dump_with({{"Image", "postgres:17"}})).out, kCondition));
}

}  // namespace planner::test::database_password_test
