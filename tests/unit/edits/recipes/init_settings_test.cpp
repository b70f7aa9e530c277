// These tests check what init --recipe does with individual settings of the old service.
#include <doctest/doctest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/support/outcome.hpp"
#include "tests/unit/edits/recipes/written_recipe.hpp"

namespace cli::test::init_settings_test {
namespace {

using nlohmann::json;
using written_recipe::Fitted;
using written_recipe::fitted_by;
using written_recipe::fitted_keys;
using written_recipe::has;
using written_recipe::has_item;

const std::string kPostgres = "image: 'postgres:17.5', environment: {POSTGRES_PASSWORD: '${PASSWORD}'}, ";
const std::string kSecrets = "secrets: {one: {external: true}, two: {external: true}}\n";

std::string redis_password(const std::string& keys) {
  return fitted_keys("redis", keys, kSecrets).stack["x-settings"].value("REDIS_PASSWORD", "(not set)");
}

json parameters_of(const Fitted& recipe) {
  const json patroni = written_recipe::read_as_json(recipe.stack["x-member-environment"]["PATRONI_CONFIGURATION"]);
  return patroni["bootstrap"]["dcs"]["postgresql"]["parameters"];
}

TEST_CASE("the password of a Redis arrives from wherever it can be read") {
  for (const std::string keys : {
           "image: 'redis:7', entrypoint: redis-server --requirepass --secret",
           "image: 'redis:7', entrypoint: [redis-server], command: [--REQUIREPASS, --secret]",
           "image: 'redis:7', command: ['--requirepass --secret']",
           "image: 'redis:7', command: redis-server /etc/redis.conf --requirepass other --requirepass --secret",
           "image: 'redis:7', command: [sh, -c, 'exec redis-server --requirepass \"$$P\"'], environment: [P=--secret]",
           "image: 'shop/redis:7', environment: {REDIS_PASSWORD: --secret}",
           "image: 'bitnami/redis:7.2', environment: {REDIS_PASSWORD: --secret}",
           "image: redis/redis-stack, environment: {REDIS_ARGS: --requirepass --secret}",
           "image: valkey/valkey, command: valkey-server --requirepass --secret",
       })
    CHECK_MESSAGE(redis_password(keys) == "--secret", keys);
  CHECK(redis_password("image: 'redis:7', command: '--requirepass a{{b'") == "a{{`{{`}}b");
}

TEST_CASE("Docker refuses a Redis that may have had a password until one is given") {
  for (const std::string keys : {
           "image: 'redis:7', command: 'redis-server --appendonly yes ${AUTH}'",
           "image: 'redis:7', command: 'redis-server --save ${MORE} ${AUTH}'",
           "image: 'redis:7', command: ['--appendonly yes --requirepass x']",
           "image: 'redis:7', command: '${START}'",
           "image: 'redis:7', command: [redis-server, --aclfile, /run/secrets/one], secrets: [one]",
           "image: 'redis:7', command: --user default on >x",
           "image: 'redis:7', command: --bind 127.0.0.1",
           "image: 'redis:7', command: --protected-mode yes",
           "image: 'redis:7', command: [sh, -c, 'redis-server --requirepass $$UNKNOWN']",
           "image: 'redis:7', command: [sh, -c, 'redis-server --requirepass $$(cat /missing)']",
           "image: 'redis:7', entrypoint: /start.sh, environment: {REDIS_PASSWORD: ''}",
           "image: 'redis:7', env_file: missing.env",
           "image: 'redis:7', build: .",
           "image: 'redis:7', command: [sh, -c, 'redis-server --hz 5 $$MORE'], environment: ['MORE=${MORE}']",
           "image: 'redis:7', volumes: ['./start.sh:/usr/local/bin/docker-entrypoint.sh']",
           "ports: ['6379:6379']",
           "image: 'redis:7', extends: {service: other}",
           "image: '${REGISTRY}redis:7'",
           "image: 'shop/redis:7', environment: [REDIS_PASSWORD]",
           "image: 'shop/redis:7', environment: {REDIS_PASSWORD_FILE: /in/the/image}",
           "image: bitnami/redis, volumes: ['./r.conf:/opt/bitnami/redis/mounted-etc/redis.conf']",
       })
    CHECK_MESSAGE(redis_password(keys).starts_with("${REDIS_PASSWORD?"), keys);
  CHECK(redis_password("image: 'shop/redis:7', environment: ['REDIS_PASSWORD=${P:-}']").starts_with("${P?"));
  CHECK(redis_password("image: 'redis:7', command: --databases 4 --bind 0.0.0.0").empty());
  CHECK(redis_password("image: 'redis:7', volumes: ['./cache:/cache']").empty());
  CHECK(redis_password("image: bitnami/redis, environment: [ALLOW_EMPTY_PASSWORD=yes]").empty());
}

TEST_CASE("an option of Redis keeps its file, or is left over with it") {
  const Fitted kept =
      fitted_keys("redis",
                  "image: 'redis:7', command: [sh, -c, 'redis-server --requirepass $$(cat /run/secrets/one)'], "
                  "secrets: [{source: one, mode: 0400}]",
                  kSecrets);
  CHECK(kept.stack["x-settings"] ==
        json{{"REDIS_PASSWORD", ""}, {"REDIS_PASSWORD_FILE", "/run/secrets/one"}, {"REDIS_OPTIONS", ""}});
  for (const json& service : kept.stack["services"]) CHECK(service["secrets"][0]["mode"] == "0444");
  CHECK(kept.mark().empty());

  const Fitted bound = fitted_keys("redis",
                                   "image: bitnami/redis, environment: [REDIS_PASSWORD_FILE=/keys/redis], "
                                   "volumes: ['/etc/keys:/keys:ro']");
  CHECK(bound.stack["services"]["old"]["volumes"] == json{"/etc/keys:/keys:ro"});
  CHECK(bound.stack["services"]["old-member1"]["volumes"] == json{"old-disk:/data", "/etc/keys:/keys:ro"});

  const Fitted left = fitted_keys("redis", "image: 'redis:7', command: --aclfile /data/users, volumes: ['./d:/data']");
  CHECK(left.mark() == "option --aclfile, mount /data");
  CHECK(left.left_over() == json{{"command", {"--aclfile", "/data/users"}}, {"volumes", {"./d:/data"}}});
  CHECK(left.stack["x-settings"]["REDIS_OPTIONS"] == "");
}

TEST_CASE("the variables in the script of a Redis are those of its environment") {
  const Fitted recipe =
      fitted_keys("redis",
                  "image: 'redis:7.4.1', environment: {PORT: '${PORT:-7000}'}, secrets: [one], "
                  "command: [sh, -c, 'redis-server --port $$PORT --requirepass $$(cat /run/secrets/one)']",
                  kSecrets);
  CHECK(recipe.stack["x-settings"].value("REDIS_PASSWORD_FILE", "") == "/run/secrets/one");
  CHECK(has(recipe.text, "bind :${PORT:-7000}"));
  CHECK(recipe.mark().empty());
}

TEST_CASE("several files are merged as Docker merges them") {
  const TemporaryFolder folder;
  folder.write("base.env", "POSTGRES_USER=shop\nPGPORT=5433\n");
  folder.write("prod.env", "POSTGRES_PASSWORD=secret\nPOSTGRES_DB=orders\nPOSTGRES_INITDB_ARGS=--wal-segsize=64\n");
  const std::string base = folder.write("base.yml", R"(
services:
  db:
    image: postgres:16.4
    env_file: base.env
    environment: {POSTGRES_DB: test, POSTGRES_USER: owner}
    networks: {back: {aliases: [postgres]}}
    ports: ["5433:5433"]
networks: {back: {}}
)");
  const std::string prod =
      folder.write("prod.yml", "services: {db: {env_file: [prod.env], networks: [back], ports: ['5433:5433']}}\n");
  const Fitted recipe = fitted_by({"--recipe", "postgres", "--in", base, "--in", prod});
  const json& front = recipe.stack["services"]["db"];
  CHECK(recipe.stack["x-member"]["env_file"] == json{"base.env", "prod.env"});
  CHECK(recipe.stack["x-settings"] == json{{"POSTGRES_USER", "owner"}, {"POSTGRES_MAJOR", "16"}});
  CHECK(front["networks"]["back"]["aliases"] == json{"postgres"});
  CHECK(front["ports"] == json{"5433:5433"});
  CHECK(has(front.dump(), "bind :5433"));
  CHECK(recipe.mark() == "variable POSTGRES_INITDB_ARGS");
  CHECK(recipe.left_over()["environment"]["POSTGRES_INITDB_ARGS"] == "see prod.env");
}

TEST_CASE("a password that YAML reads as a number or a date is the one that Docker gave the old server") {
  const auto line_for = [](const std::string& value) {
    const std::string text =
        fitted_keys("postgres", "image: postgres, environment: {POSTGRES_PASSWORD: " + value + "}").text;
    const std::size_t start = text.find("  POSTGRES_PASSWORD: ");
    return text.substr(start, text.find('\n', start) - start);
  };
  for (const auto& [written, read] :
       std::vector<std::pair<std::string, std::string>>{{"0123456", "\"42798\""},
                                                        {"12.50", "\"12.5\""},
                                                        {"1e3", "\"1000\""},
                                                        {"'007'", "\"007\""},
                                                        {"2024-01-01", "2024-01-01"},
                                                        {"'2024-01-01'", "\"2024-01-01\""},
                                                        {"123456789012345678901234", "123456789012345678901234"}})
    CHECK(line_for(written) == "  POSTGRES_PASSWORD: " + read);
}

TEST_CASE("PostgreSQL takes over its options, except those that break the promise or name a file") {
  const Fitted recipe = fitted_keys(
      "postgres",
      kPostgres +
          "command: [-c, max_connections=500, -cwork_mem=8MB, --Log-Statement=all, -B, '${BUFFERS}', "
          "-c, wal_level=logical, -c, shared_preload_libraries=pg_stat_statements, -c, 'listen_addresses=*', "
          "-c, fsync=off, -c, synchronous_commit=off, -c, config_file=/etc/pg.conf, -c, max_wal_senders=0, "
          "-c, session_preload_libraries=mine, -F], volumes: ['./pg.conf:/etc/pg.conf']");
  const json parameters = parameters_of(recipe);
  const json taken{{"max_connections", "500"}, {"work_mem", "8MB"},
                   {"log_statement", "all"},   {"shared_buffers", "${BUFFERS}"},
                   {"wal_level", "logical"},   {"shared_preload_libraries", "pg_stat_statements"}};
  json expected = parameters_of(fitted_keys("postgres", kPostgres));
  expected.update(taken);
  CHECK(parameters == expected);
  CHECK(recipe.mark() ==
        "mount /etc/pg.conf, option fsync, option synchronous_commit, option config_file, "
        "option max_wal_senders, option session_preload_libraries, command");
}

TEST_CASE("init scripts reach every member, with the variables and secrets that they may read") {
  const Fitted recipe =
      fitted_keys("postgres",
                  "image: 'postgres:17.5', environment: {POSTGRES_PASSWORD: x, APP_USER: app}, secrets: [one], "
                  "configs: [{source: users, target: /docker-entrypoint-initdb.d/1.sql}], "
                  "volumes: ['./more/:/docker-entrypoint-initdb.d/more/:ro']",
                  kSecrets + "configs: {users: {file: users.sql}}\n");
  for (const std::string name : {"old-member1", "old-member2", "old-member3"}) {
    const json& member = recipe.stack["services"][name];
    CHECK(member["configs"][0]["target"] == "/docker-entrypoint-initdb.d/1.sql");
    CHECK(member["secrets"] == json{"one"});
    CHECK(member["environment"]["APP_USER"] == "app");
    CHECK(has_item(member["volumes"], "./more/:/docker-entrypoint-initdb.d/more/:ro"));
  }
  CHECK(recipe.stack["configs"]["users"]["file"] == "users.sql");
  CHECK(recipe.mark().empty());
}

TEST_CASE("a recipe keeps a later release, and names each downgrade") {
  const auto redis = [](const std::string& image) -> std::string {
    return fitted_keys("redis", "image: '" + image + "'").stack["x-server"]["image"];
  };
  CHECK(redis("redis:7.4.99-alpine3.21@sha256:ab") == "redis:7.4.99-alpine3.21@sha256:ab");
  CHECK(redis("redis:7.4.99") == "redis:7.4.99-alpine");
  CHECK(redis("bitnami/redis:8.2.1-debian-12-r0") == "redis:8.2.1-alpine");
  CHECK(redis("redis") == "redis:8-alpine");
  CHECK(redis("redis:7.4.2") == redis("redis:6"));
  CHECK(redis("shop/redis:99") == redis("redis:6"));
  CHECK(has(fitted_keys("redis", "image: 'redis:7.4'").said, "may pull a later release"));
  CHECK(fitted_keys("traefik", "image: 'traefik:3.7.99'").stack["services"]["old"]["image"] == "traefik:3.7.99");
  CHECK(has(fitted_keys("traefik", "image: traefik").said, "may pull a later release"));
  CHECK(has(fitted_keys("postgres", "image: 'postgres:18.6'").said, "18.3, which is a downgrade from your 18.6"));
  CHECK(has(fitted_keys("postgres", "image: 'postgres:16'").said, "downgrade"));
  CHECK_FALSE(has(fitted_keys("postgres", "image: 'postgres:16.4'").said, "downgrade"));
  CHECK(fitted_keys("postgres", "image: 'postgres:19'").mark() == "image");
  CHECK(fitted_keys("postgres", "image: 'timescale/timescaledb:2.17.2-pg16'").mark() == "image");
}

TEST_CASE("a recipe takes none of the user's networks for its private one") {
  const json postgres =
      fitted_keys("postgres", kPostgres + "networks: [old-cluster]", "networks: {old-cluster: {}}").stack;
  CHECK(postgres["networks"] == json::parse(R"({"old-cluster": {}, "old2-cluster": {"internal": "true"}})"));
  CHECK(postgres["services"]["old2-etcd1"]["networks"] == json{"old2-cluster"});
  const json traefik = fitted_keys("traefik", "image: traefik", "networks: {traefik-peers: {}}").stack;
  CHECK(traefik["services"]["old"]["deploy"]["labels"]["traefik.swarm.network"] == "traefik2-peers");
}

TEST_CASE("the inner entry point of Traefik avoids the ports of the user's entry points") {
  const Fitted recipe = fitted_keys("traefik",
                                    "image: 'traefik:v3.6', ports: ['80:8079'], command: [--providers.swarm, "
                                    "'--entrypoints.a.address=:8079', '--entrypoints.b.address=:${B:-8078}']");
  const json& traefik = recipe.stack["services"]["old"];
  CHECK(has_item(traefik["command"], "--entrypoints.a.address=:8079"));
  CHECK(has_item(traefik["ports"], "80:8079"));
  CHECK(has(traefik["command"].dump(), "-inner.address=:8077"));
  CHECK(has(traefik["healthcheck"].dump(), ":8077/ready"));
  CHECK(has(traefik["deploy"]["labels"].dump(), R"(server.port":"8077")"));
}

TEST_CASE("the inner entry point of Traefik avoids published ports") {
  const Fitted recipe = fitted_keys("traefik",
                                    "image: 'traefik:v3.6', ports: ['80:8079', '8078:8078', '70-77:8070-8077'], "
                                    "command: [--providers.swarm, '--entrypoints.a.address=:8079']");
  CHECK(has(recipe.stack["services"]["old"]["command"].dump(), "-inner.address=:8069"));
}

TEST_CASE("the routers of Traefik's own labels keep their service and their rule") {
  const std::string start =
      "image: 'traefik:v2.11', command: ['--entrypoints.web.address=:80', --providers.docker.swarmMode, "
      "--certificatesresolvers.le.acme.email=ops@docker-shop.example], ";
  const std::string routes =
      "traefik.http.routers.a.rule: 'Host(`a`, `b`)', traefik.http.routers.a.middlewares: 'x@docker,y@docker', "
      "traefik.http.routers.b.rule: 'Host(`${B}`)', traefik.http.routers.b.service: api@internal, "
      "traefik.http.services.dummy.loadbalancer.server.port: 9999";
  for (const std::string enable : {"True", "1", "'${DASHBOARD:-true}'"}) {
    const Fitted recipe =
        fitted_keys("traefik", start + "deploy: {labels: {traefik.enable: " + enable + ", " + routes + "}}");
    const json &traefik = recipe.stack["services"]["old"], &labels = traefik["deploy"]["labels"];
    CHECK(labels.value("traefik.http.routers.a.service", "") == "dummy");
    CHECK(labels.value("traefik.http.routers.a.ruleSyntax", "") == "v2");
    CHECK(labels.value("traefik.http.routers.a.middlewares", "") == "x@swarm,y@swarm");
    CHECK(labels.value("traefik.http.routers.b.service", "") == "api@internal");
    CHECK_FALSE(labels.contains("traefik.http.routers.b.ruleSyntax"));
    CHECK(has_item(traefik["command"], "--certificatesresolvers.le.acme.email=ops@docker-shop.example"));
    CHECK(recipe.mark() == (has(enable, "$") ? "label traefik.enable" : ""));
  }
  CHECK(has(fitted_keys("traefik", start + "labels: {" + routes + "}").mark(), "label traefik.http.routers.a.rule"));
}

TEST_CASE("a flag of Traefik is left over with its file, and the recipe opens nothing that was closed") {
  const Fitted recipe = fitted_keys("traefik",
                                    "image: traefik, volumes: ['./etc:/etc/traefik'], command: "
                                    "--entrypoints.web.address=:80 --providers.file.directory=/etc/traefik/routes");
  CHECK(recipe.mark() == "option --providers.file.directory, mount /etc/traefik");
  const json& traefik = recipe.stack["services"]["old"];
  CHECK(has_item(traefik["command"], "--providers.swarm.exposedByDefault=false"));
  CHECK_FALSE(traefik.contains("ports"));
}

TEST_CASE("what is left over is a condition of the report until the mark is removed") {
  const Fitted recipe = fitted_keys("postgres", kPostgres + "user: '${WHO:?name one}', labels: ['backup.key: secret']");
  CHECK(recipe.mark() == "user, label backup.key");
  const auto conditions = [](const std::string& stack) {
    return json::parse(run({"report", "-", "--format", "json"}, stack).out)["application"]["only_if"].dump();
  };
  CHECK(has(conditions(recipe.text), "old can do without what its recipe left over (label backup.key and user)"));
  const Outcome linted = run({"lint", "-", "--fail-on", "warning"}, recipe.text);
  CHECK_MESSAGE(linted.code == 0, linted.out);
  CHECK(has(linted.out, "settings-left-over"));
  std::string unmarked = recipe.text;
  unmarked.insert(unmarked.find("swarmplan.left-over: "), "# ");
  CHECK_FALSE(has(conditions(unmarked), "left over"));
}

TEST_CASE("a variable without which the old server did not start is required") {
  const std::string required = "${PASSWORD:?set it to the password}";
  CHECK(redis_password("image: redis, command: 'redis-server --requirepass ${PASSWORD}'") == required);
  CHECK(redis_password("image: bitnami/redis, environment: {REDIS_PASSWORD: '${PASSWORD}'}") == required);
  CHECK(redis_password("image: redis, command: [redis-server, --requirepass, '${PASSWORD}']") == "${PASSWORD}");
  CHECK(fitted_keys("postgres", kPostgres).stack["x-settings"]["POSTGRES_PASSWORD"] == required);
  CHECK(fitted_keys("postgres", "image: 'postgres:${TAG}'").stack["x-settings"]["POSTGRES_MAJOR"] ==
        "${POSTGRES_MAJOR:?set it to your major version}");
}

TEST_CASE("the network of the node is left over, because Docker joins no other beside it") {
  const Fitted recipe =
      fitted_keys("postgres", kPostgres + "networks: [outside]", "networks: {outside: {external: true, name: host}}");
  CHECK(has(recipe.mark(), "outside"));
  CHECK_FALSE(has(recipe.stack["services"]["old"]["networks"].dump(), "outside"));
  CHECK(has(recipe.said, "publish its port"));
}

TEST_CASE("init scripts that only another image runs are left over") {
  const std::string mount = "volumes: ['/srv/roles.sql:/docker-entrypoint-initdb.d/first/roles.sql']";
  CHECK(has(fitted_keys("postgres", "image: 'shop/postgres:17', " + mount).mark(), "roles.sql"));
  CHECK(fitted_keys("postgres", kPostgres + mount).mark().empty());
}

TEST_CASE("the folder of Traefik's certificates is kept or left over if it may have other files") {
  const std::string traefik =
      "image: 'traefik:v3.7', volumes: ['/srv/proxy:/data'], command: [--entrypoints.web.address=:80, "
      "--certificatesresolvers.le.acme.storage=/data/acme.json";
  const auto is_mounted = [](const Fitted& recipe) {
    return has(recipe.stack["services"]["old"].value("volumes", json()).dump(), "/srv/proxy");
  };
  CHECK_FALSE(is_mounted(fitted_keys("traefik", traefik + "]")));
  CHECK(is_mounted(fitted_keys("traefik", traefik + "], environment: {DESEC_TOKEN_FILE: /data/token}")));
  CHECK(has(fitted_keys("traefik", traefik + ", --providers.file.directory=/routes]").mark(), "/data"));
  CHECK(has(fitted_keys("traefik", traefik + ", --providers.docker=false]").text, "exposedByDefault=false"));
}

TEST_CASE("only its owner can read a recipe that may hold a password") {
  const auto is_private = [](const std::string& recipe, const std::string& keys) {
    const TemporaryFolder folder;
    REQUIRE(
        run({"init", "--recipe", recipe, "--in", "-", folder.path.string()}, "services: {a: {" + keys + "}}").code ==
        0);
    const auto rights = [&](const char* name) { return std::filesystem::status(folder.file(name)).permissions(); };
    if (rights("stack.yml") == (std::filesystem::perms::owner_read | std::filesystem::perms::owner_write)) return true;
    CHECK(rights("stack.yml") == rights("README.md"));
    return false;
  };
  CHECK(is_private("postgres", "image: postgres, environment: {POSTGRES_PASSWORD: 1}"));
  CHECK(is_private("postgres", "image: postgres, environment: {POSTGRES_PASSWORD: '${P:-secret}'}"));
  CHECK(is_private("postgres", kPostgres + "command: -c app.jwt_secret=abc"));
  CHECK(is_private("redis", "image: redis, command: --requirepass /secret"));
  CHECK(is_private("redis", "image: redis, command: --user default on >secret"));
  CHECK(is_private("traefik", "image: traefik, environment: {CF_DNS_API_TOKEN: secret}"));
  CHECK(is_private("traefik", "image: traefik, labels: {traefik.http.middlewares.a.basicauth.users: 'a:b'}"));
  CHECK(is_private("traefik", "image: traefik, environment: {DESEC_KEY: '1'}"));
  CHECK(
      is_private("traefik", "image: traefik, labels: {traefik.http.middlewares.a.headers.customRequestHeaders.X: b}"));
  const TemporaryFolder folder;
  const auto usual = std::filesystem::status(folder.write("usual", "")).permissions();
  // The umask already makes every file private.
  if ((usual & std::filesystem::perms::group_read) == std::filesystem::perms::none) return;
  CHECK_FALSE(is_private("postgres", kPostgres + "deploy: {placement: {constraints: [node.labels.zone == a]}}"));
  CHECK_FALSE(is_private("redis", "image: redis"));
}

}  // namespace
}  // namespace cli::test::init_settings_test
