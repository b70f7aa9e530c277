// These tests check how the recipe for MariaDB converts the settings of the old server.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <tuple>
#include <vector>

#include "planner/edits/recipes/recipe_stack.hpp"
#include "tests/support/outcome.hpp"
#include "tests/unit/edits/recipes/written_recipe.hpp"

namespace cli::test::init_mariadb_test {
namespace {

using nlohmann::json;
using written_recipe::Fitted;
using written_recipe::has;
using written_recipe::has_item;

Fitted in_place_of(const std::string& keys, const std::string& rest = "") {
  return written_recipe::fitted_keys("mariadb", keys, rest);
}

const json& member_of(const Fitted& recipe) { return recipe.stack["services"]["old-member2"]; }

TEST_CASE("the written recipe for MariaDB is the example with its script inside") {
  const Fitted recipe = written_recipe::fitted_by({"--recipe", "mariadb"});
  const std::string script = read_file(repository("examples/recipes/mariadb/member.sh"));
  json example = written_recipe::read_as_json(read_file(repository("examples/recipes/mariadb/stack.yml")));
  example.erase("configs");
  for (const char* path : {"/x-member", "/services/db-member1", "/services/db-member2", "/services/db-member3"}) {
    json& member = example[json::json_pointer(path)];
    member.erase("configs");
    member["entrypoint"] = {"bash", "-c", planner::recipes::replaced(script, "$", "$$"), "member.sh"};
  }
  CHECK(recipe.stack == example);
  CHECK(has(recipe.said, "Galera needs InnoDB and a primary key for every table"));
  CHECK(has(recipe.said, "\n    SELECT table_name"));
  CHECK(recipe.said.ends_with("DATABASE();\n"));
}

TEST_CASE("the recipe for MariaDB takes over a server as Nextcloud has it") {
  const Fitted recipe = in_place_of(
      "image: 'mariadb:10.11', volumes: ['db:/var/lib/mysql'], secrets: [root], ports: ['3306:3307'], "
      "command: 'mysqld --transaction-isolation=READ-COMMITTED --log-bin=binlog --binlog-format=ROW --port 3307 "
      "--max_connections 500', environment: {MYSQL_ROOT_PASSWORD_FILE: /run/secrets/root, MYSQL_USER: cloud, "
      "MARIADB_PASSWORD: '${PASSWORD}', MARIADB_AUTO_UPGRADE: '1', MYSQL_HOST: old, TZ: UTC}",
      "secrets: {root: {external: true}}\nvolumes: {db: {}}");
  CHECK(recipe.mark().empty());
  const json& member = member_of(recipe);
  CHECK(member["environment"] == json{{"MEMBER", "2"},
                                      {"MEMBER_PREFIX", "old-member"},
                                      {"RES_OPTIONS", "timeout:1 attempts:1"},
                                      {"MYSQL_ROOT_PASSWORD_FILE", "/run/secrets/root"},
                                      {"MYSQL_USER", "cloud"},
                                      {"MARIADB_PASSWORD", "${PASSWORD}"},
                                      {"TZ", "UTC"}});
  CHECK(has_item(member["secrets"], "root"));
  CHECK(has(member["command"].dump(), R"(READ-COMMITTED","--log-bin=binlog","--max_connections","500"])"));
  CHECK(has(recipe.text, "bind :3307"));
  CHECK(has_item(recipe.stack["services"]["old"]["ports"], "3306:3307"));
}

TEST_CASE("common settings of MariaDB do not block its recipe") {
  CHECK(in_place_of("image: mariadb, security_opt: ['seccomp:unconfined'], command: --innodb-large-prefix, "
                    "environment: {MYSQL_LOG_CONSOLE: 'true', PUID: '1000', MYSQL_ROOT_HOST: '%'}")
            .mark()
            .empty());
  const Fitted bitnami = in_place_of("image: bitnami/mariadb, environment: {MARIADB_COLLATE: utf8mb4_bin}");
  CHECK(has_item(member_of(bitnami)["command"], "--collation-server=utf8mb4_bin"));
  const Fitted scripts = in_place_of("image: mariadb, volumes: ['/sql:/docker-entrypoint-initdb.d']");
  CHECK(has_item(scripts.stack["services"]["old-member1"]["volumes"], "/sql:/docker-entrypoint-initdb.d"));
  CHECK(member_of(scripts)["volumes"].size() == 1);
}

TEST_CASE("what could break Galera or its promise is left over") {
  for (const auto& [keys, mark] : std::vector<std::pair<std::string, std::string>>{
           {"command: --innodb_flush_log_at_trx_commit=2", "option --innodb-flush-log-at-trx-commit"},
           {"command: --innodb-flush-method=nosync", "option --innodb-flush-method"},
           {"command: --binlog-format=MIXED", "option --binlog-format"},
           {"command: --default-storage-engine=MyISAM", "option --default-storage-engine"},
           {"command: --wsrep-new-cluster", "option --wsrep-new-cluster"},
           {"command: --event-scheduler=ON", "option --event-scheduler"},
           {"command: --sql-mode=TIME_TRUNCATE_FRACTIONAL", "option --sql-mode"},
           {"environment: {MYSQL_ROOT_HOST: '10.0.1.%'}", "variable MYSQL_ROOT_HOST"},
           {"command: --log-bin=/logs/bin", "option --log-bin"},
           {"volumes: ['./my.cnf:/etc/mysql/conf.d/my.cnf']", "mount /etc/mysql/conf.d/my.cnf"},
           {"environment: {MARIADB_MASTER_HOST: other}", "variable MARIADB_MASTER_HOST"},
           {"environment: {MYSQL_PASSWORD_FILE: /nowhere}", "variable MYSQL_PASSWORD_FILE"},
           {"deploy: {resources: {limits: {memory: 256M}}}", "deploy.resources.limits.memory"},
       })
    CHECK(in_place_of("image: mariadb, " + keys).mark() == mark);
}

TEST_CASE("the recipe for MariaDB keeps the release series, and names each change of it") {
  for (const auto& [old, image, said] : std::vector<std::tuple<std::string, std::string, std::string>>{
           {"10.6", "10.11.18", "and you had 10.6."},
           {"10", "10.11.18", "may pull a later release"},
           {"10.11.25-jammy", "10.11.25", ""},
           {"11.2", "11.4.12", "and you had 11.2."},
           {"11.4.2-ubi9", "11.4.12", ""},
           {"11", "11.8.9", "may pull a later release"},
           {"12.3.1-rc", "12.3.2", "tested only with"},
           {"13.0", "11.8.9", "is a downgrade from your 13.0"},
           {"latest", "11.8.9", "may be a downgrade"},
           {"${TAG}", "11.8.9", "may be a downgrade"},
           {"${TAG:-10.11}", "10.11.18", "does not follow the variable"},
       }) {
    const Fitted recipe = in_place_of("image: 'mariadb:" + old + "'");
    INFO(recipe.said);
    CHECK(member_of(recipe)["image"] == "mariadb:" + image);
    CHECK((said.empty() ? !has(recipe.said, "The recipe runs") : has(recipe.said, said)));
    CHECK(recipe.mark() == (old == "13.0" ? "image" : ""));
  }
}

TEST_CASE("Docker refuses the recipe for MariaDB without a root password") {
  const auto settings = [](const std::string& variables) {
    return in_place_of("image: mariadb, environment: {" + variables + "}").stack["x-settings"];
  };
  CHECK(has(settings("MYSQL_USER: a")["MARIADB_ROOT_PASSWORD"], "${MARIADB_ROOT_PASSWORD:?"));
  CHECK(has(settings("MYSQL_ROOT_PASSWORD: $ROOT")["MYSQL_ROOT_PASSWORD"], "${ROOT:?"));
  CHECK_FALSE(has(settings("MYSQL_RANDOM_ROOT_PASSWORD: 'yes'").dump(), ":?"));
  CHECK_FALSE(has(settings("MYSQL_ROOT_PASSWORD: $ROOT, MYSQL_ALLOW_EMPTY_PASSWORD: '1'").dump(), ":?"));
}

TEST_CASE("the recipe for MariaDB replaces MySQL only if it is named") {
  const std::string keys = "image: 'mysql:8.0', command: --default-authentication-plugin=mysql_native_password";
  const Outcome unnamed = run({"init", "-", "--recipe", "mariadb", "--in", "-"}, "services: {old: {" + keys + "}}");
  CHECK(unnamed.code == 2);
  CHECK(has(unnamed.err, "old runs MySQL, and the recipe runs MariaDB; to change the product, add --replace old"));
  const Fitted named = in_place_of(keys);
  CHECK(named.mark().empty());
  CHECK(member_of(named)["image"] == "mariadb:11.8.9");
  CHECK(has(named.said, "check that your application supports MariaDB"));
}

}  // namespace
}  // namespace cli::test::init_mariadb_test
