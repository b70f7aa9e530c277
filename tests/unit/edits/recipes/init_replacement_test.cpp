// These tests replace a service with a recipe. They check which settings need not be listed as left over, and what the
// user must be told.
#include <doctest/doctest.h>

#include <cstdlib>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/commands/pipeline/start_project.hpp"
#include "tests/support/outcome.hpp"
#include "tests/unit/edits/recipes/written_recipe.hpp"

namespace cli::test::init_replacement_test {
namespace {

using nlohmann::json;
using planner::recipes::WrittenRecipe;
using written_recipe::Fitted;
using written_recipe::fitted_keys;
using written_recipe::has;
namespace stackfile = planner::stackfile;

const std::string kPostgres = "image: 'postgres:17.5', environment: {POSTGRES_PASSWORD: '${PASSWORD}'}, ";
const std::string kRedis = "image: 'redis:7.4.1', ";
const std::string kTraefik = "image: 'traefik:v3.7.1', command: ['--entrypoints.web.address=:80'], ";

std::string constrained_by(const std::string& constraints) {
  return "deploy: {placement: {constraints: [" + constraints + "]}}";
}

stackfile::StackFile stack_of(const std::string& text) {
  return planner::pipeline::merge_stacks({{"stack.yml", text}}, {"stack.yml"}, std::nullopt).stack.value();
}

/// Every env file of the service has the text `variables`.
WrittenRecipe written_for(const std::string& recipe, const std::string& keys, const std::string& variables = "") {
  const auto read = [&](const std::string&) {
    planner::model::FileReading file;
    file.text = variables;
    return file;
  };
  const std::string stack = "services: {old: {" + keys + "}}\n";
  const auto ordered = planner::pipeline::prepare_recipes({{"stack.yml", stack}}, read, {{"old", recipe}});
  REQUIRE(ordered.at(0).refusal == "");
  return ordered[0].written;
}

TEST_CASE("a placement that only pinned a store to its data does not matter") {
  for (const std::string constraint :
       {"node.role == manager", "node.role!=manager", "node.hostname == wrk-1", "'node.hostname == ${HOST}'",
        "node.id == abc", "node.labels.db == true", "node.labels.shop.db-data == true", "node.platform.os == Linux"}) {
    CHECK_MESSAGE(fitted_keys("postgres", kPostgres + constrained_by(constraint)).mark() == "", constraint);
    CHECK_MESSAGE(fitted_keys("redis", kRedis + constrained_by(constraint)).mark() == "", constraint);
  }
  const std::string spread =
      "deploy: {placement: {preferences: [{spread: node.labels.zone}], max_replicas_per_node: 1}}";
  CHECK(fitted_keys("redis", kRedis + spread).mark() == "");
}

TEST_CASE("a constraint on where data may be or can run is left over") {
  for (const std::string constraint :
       {"node.labels.region == eu", "node.labels.topology.Zone == a", "node.labels.data_center == x",
        "node.labels.dc == x", "node.labels.env == prod", "node.labels.db != false", "node.hostname != edge",
        "node.platform.arch == x86_64", "node.platform.os == windows", "engine.labels.disk == ssd", "${WHERE}",
        "node.labels.${KEY} == 1"}) {
    const Fitted recipe = fitted_keys("redis", kRedis + constrained_by("node.role == worker, '" + constraint + "'"));
    CHECK_MESSAGE(recipe.mark() == "deploy.placement", constraint);
    CHECK(recipe.left_over()["deploy"]["placement"]["constraints"] == json{constraint});
  }
}

TEST_CASE("Traefik leaves its placement over if the managers may not be where its clients go") {
  const std::string on_node = "ports: [{target: 80, published: 80, mode: host}], ";
  const auto is_left = [](const std::string& keys) { return fitted_keys("traefik", kTraefik + keys).mark() != ""; };
  CHECK_FALSE(is_left(constrained_by("node.labels.certificates == true")));
  CHECK_FALSE(is_left(on_node + constrained_by("node.hostname == a, node.role != worker")));
  CHECK(is_left(on_node + constrained_by("node.hostname == a")));
  CHECK(is_left(constrained_by("node.role == worker")));
}

TEST_CASE("the owner is told of mounts that only the old node may have") {
  const std::string routes = "volumes: ['/srv/routes:/routes', '/etc/localtime:/etc/localtime'], ";
  CHECK(written_for("traefik", kTraefik + routes + constrained_by("node.hostname == a")).before_deploy ==
        std::vector<std::string>{
            "old no longer stays on its old node, so each node of the recipe needs what is mounted at /routes."});
  CHECK(written_for("traefik", kTraefik + routes + constrained_by("node.role == manager")).before_deploy.empty());
  const std::string scripts = "volumes: ['./sql:/docker-entrypoint-initdb.d'], ";
  CHECK(
      has(fitted_keys("postgres", kPostgres + scripts + constrained_by("node.role == manager")).said, "its old node"));
}

TEST_CASE("each member gets the reservations and the limits that are high enough for it") {
  const std::string resources =
      "deploy: {resources: {limits: {cpus: '0.5', memory: '${MEMORY}'}, "
      "reservations: {memory: 128M}}}";
  const json expected{{"limits", {{"cpus", "0.5"}, {"memory", "${MEMORY}"}}}, {"reservations", {{"memory", "128M"}}}};
  for (const Fitted& recipe :
       {fitted_keys("postgres", kPostgres + resources), fitted_keys("redis", kRedis + resources)}) {
    for (const auto& service : recipe.stack["services"].items())
      CHECK(service.value()["deploy"].value("resources", json()) == (has(service.key(), "member") ? expected : json()));
    CHECK(recipe.mark() == "");
    CHECK(has(recipe.said, "Raise the limit"));
  }
  const auto limited = [](const std::string& limits) { return "deploy: {resources: {limits: {" + limits + "}}}"; };
  CHECK(fitted_keys("postgres", kPostgres + limited("memory: 256M")).mark() == "");
  CHECK(fitted_keys("redis", kRedis + limited("memory: 64M")).mark() == "");
  CHECK(fitted_keys("redis", kRedis + limited("memory: '${M:-63M}'")).mark() == "deploy.resources.limits.memory");
  const Fitted small = fitted_keys("postgres", kPostgres + limited("memory: 255M, pids: 20, cpus: '1'"));
  CHECK(small.left_over()["deploy"]["resources"]["limits"] == json{{"memory", "255M"}, {"pids", "20"}});
  CHECK(small.stack["services"]["old-member3"]["deploy"]["resources"] == json{{"limits", {{"cpus", "1"}}}});
}

TEST_CASE("a variable for the clients does not matter, unless the image or a script may read it") {
  const std::string host = "environment: {POSTGRES_PASSWORD: x, POSTGRES_HOST: db}, ";
  CHECK(fitted_keys("postgres", host + "image: postgres").mark() == "");
  CHECK(has(fitted_keys("postgres", host + "image: shop/postgres").mark(), "POSTGRES_HOST"));
  CHECK(has(fitted_keys("postgres", host + "image: postgres, entrypoint: /start.sh").mark(), "POSTGRES_HOST"));
  const Fitted scripts =
      fitted_keys("postgres", host + "image: postgres, volumes: ['./s:/docker-entrypoint-initdb.d']");
  CHECK(scripts.stack["x-settings"]["POSTGRES_HOST"] == "db");
  CHECK(fitted_keys("redis", kRedis + "user: redis, environment: [REDIS_DATABASE=0]").mark() == "");
  CHECK(fitted_keys("redis", kRedis + "user: root").mark() == "user");
}

TEST_CASE("pgvector's image is replaced, and that of PostGIS is left over because it also creates its extensions") {
  const Fitted vectors = fitted_keys("postgres", "image: 'pgvector/pgvector:0.8.0-pg16'");
  CHECK(vectors.mark() == "");
  CHECK(vectors.stack["x-settings"]["POSTGRES_MAJOR"] == "16");
  CHECK(has(vectors.said, "has pgvector too"));
  CHECK(fitted_keys("postgres", "image: 'postgis/postgis:16-3.4'").mark() == "image");
}

TEST_CASE("the recipe for Redis runs Valkey in place of Valkey") {
  const auto image_for = [](const std::string& tag) -> std::string {
    return fitted_keys("redis", "image: 'valkey/valkey" + tag + "'").stack["x-server"]["image"];
  };
  for (const std::string tag : {"", ":8.1.3", ":9@sha256:ab"}) CHECK(image_for(tag) == "valkey/valkey:9-alpine");
  CHECK(image_for(":9.0.3-trixie") == "valkey/valkey:9.0.3-alpine");
  CHECK(image_for(":10.0.0-rc1") == "valkey/valkey:10.0.0-rc1-alpine");
  CHECK(image_for(":9.1-alpine3.23@sha256:ab") == "valkey/valkey:9.1-alpine3.23@sha256:ab");

  const Fitted recipe = written_recipe::fitted("redis", "services: {cache: {image: 'valkey/valkey:8'}}");
  CHECK(recipe.mark() == "");
  CHECK(has(recipe.said, "runs Valkey 9, and you had 8"));
  CHECK(recipe.stack["services"]["cache-member1"]["user"] == "valkey");
  CHECK_FALSE(has(recipe.text, "redis-server"));
  CHECK_FALSE(has(recipe.text, "redis-cli"));
  CHECK(fitted_keys("redis", "image: 'bitnami/valkey:8'").mark() == "image");
}

TEST_CASE("the report reads the recipe with Valkey as it reads that with Redis") {
  const auto verdict = [](const std::string& image) {
    const std::string stack = fitted_keys("redis", "image: '" + image + "'").text;
    const std::string spec = repository("tests/engines/recipes/redis_zones.toml");
    return json::parse(run({"report", spec, "-", "--format", "json"}, stack).out).at("application");
  };
  CHECK(verdict("valkey/valkey:9") == verdict("redis:7"));
}

TEST_CASE("Valkey keeps the options and the password of its variable") {
  const std::string flags = "image: 'valkey/valkey:9', environment: ['VALKEY_EXTRA_FLAGS=--hz 5 --requirepass ${P}'], ";
  const Fitted recipe = fitted_keys("redis", flags + "command: valkey-server --requirepass old");
  CHECK(recipe.stack["x-settings"] ==
        json{{"REDIS_PASSWORD", "${P:?set it to the password}"}, {"REDIS_OPTIONS", "--hz 5"}});
  CHECK(recipe.mark() == "");
  for (const std::string& keys : {flags + "entrypoint: valkey-server", flags + "command: [sh, -c, valkey-server]",
                                  std::string("image: valkey/valkey, environment: [VALKEY_PASSWORD=x]")})
    CHECK_MESSAGE(has(fitted_keys("redis", keys).stack["x-settings"]["REDIS_PASSWORD"], "${REDIS_PASSWORD?"), keys);
}

TEST_CASE("a product that has no recipe is told why") {
  const auto why_not = [](const std::string& image) {
    return stackfile::why_no_recipe(stack_of("services: {a: {image: '" + image + "'}}").services.at(0));
  };
  CHECK(why_not("eqalpha/keydb") == "the recipe for Redis was not tested with KeyDB");
  CHECK(has(why_not("docker.dragonflydb.io/dragonflydb/dragonfly:v1"), "Dragonfly"));
  CHECK(has(why_not("redis/redis-stack-server"), "Redis Stack"));
  CHECK(has(why_not("traefik:1.7"), "Traefik 1"));
  for (const std::string image : {"valkey/valkey", "redis", "traefik:v2.11", "mysql"}) CHECK(why_not(image) == "");
}

/// Returns true if a marker value from the env file appears in the output, and checks that `has_env_values` agrees.
bool shows_canary(const std::string& recipe, const std::string& keys, const std::string& variables) {
  const WrittenRecipe written = written_for(recipe, keys + ", env_file: a.env", variables);
  std::string all;
  for (const auto& file : written.files) all += file.second;
  for (const std::string& note : written.notes) all += note;
  const bool shows = has(all, "canary") || has(all, "54321");
  CHECK_MESSAGE(written.has_env_values == shows, keys, " with ", variables);
  return shows;
}

TEST_CASE("the values of an env file stay there") {
  std::string variables;
  for (const std::string name :
       {"POSTGRES_USER", "POSTGRES_PASSWORD", "POSTGRES_DB", "POSTGRES_DB_FILE", "POSTGRES_INITDB_ARGS",
        "POSTGRES_HOST", "PGDATA", "PGPASSWORD", "TZ", "LANG", "REDIS_PASSWORD", "REDIS_PASSWORD_FILE", "REDIS_OPTIONS",
        "REDIS_ARGS", "VALKEY_PASSWORD", "TRAEFIK_LOG_LEVEL", "CF_DNS_API_TOKEN", "OTHER"})
    variables += name + "=canary\n";
  CHECK_FALSE(shows_canary("postgres", "image: postgres", variables + "PGPORT=5432\n"));
  CHECK_FALSE(
      shows_canary("postgres", "image: shop/postgres, volumes: ['./s:/docker-entrypoint-initdb.d']", variables));
  CHECK_FALSE(shows_canary("redis", "image: redis", variables));
  CHECK_FALSE(shows_canary("redis", "image: valkey/valkey", variables));
  CHECK_FALSE(shows_canary("redis", "image: redis, command: [sh, -c, 'redis-server --requirepass $$REDIS_PASSWORD']",
                           variables));
  CHECK_FALSE(shows_canary("redis", "image: shop/redis", "REDIS_PASSWORD=$canary\n"));
  CHECK_FALSE(shows_canary("traefik", "image: traefik", variables));
  CHECK_FALSE(shows_canary("traefik", kTraefik + "user: a", variables));
}

TEST_CASE("a recipe says so if it needs the value of an env file in another place") {
  CHECK(shows_canary("postgres", "image: postgres", "PGPORT=54321\n"));
  CHECK(shows_canary("postgres", "image: postgres, command: [sh, -c, 'postgres -N $$N']", "N=54321\n"));
  for (const std::string name : {"POSTGRESQL_USERNAME", "POSTGRESQL_PASSWORD", "POSTGRESQL_DATABASE"})
    CHECK(shows_canary("postgres", "image: bitnami/postgresql", name + "=canary\n"));
  CHECK(shows_canary("redis", "image: redis, command: [sh, -c, 'redis-server --requirepass $$P']", "P=canary\n"));
  for (const std::string line : {"REDIS_PORT_NUMBER=54321", "REDIS_EXTRA_FLAGS=--hz 54321",
                                 "REDIS_ARGS=--requirepass canary", "REDIS_PASSWORD_FILE=/keys/canary"})
    CHECK(shows_canary("redis", "image: bitnami/redis, volumes: ['/k:/keys']", line + "\n"));
  CHECK(shows_canary("redis", "image: valkey/valkey", "VALKEY_EXTRA_FLAGS=--requirepass canary\n"));
  CHECK(shows_canary("traefik", "image: traefik, command: [sh, -c, 'traefik --log.level $$L']", "L=canary\n"));
}

TEST_CASE("a recipe has no value from the environment") {
  setenv("SWARMPLAN_CANARY", "canary", 1);
  const std::string keys =
      "image: 'postgres:17', env_file: a.env, command: '-N ${SWARMPLAN_CANARY}', "
      "environment: {POSTGRES_PASSWORD: '${SWARMPLAN_CANARY}', SWARMPLAN_CANARY: null}";
  const std::string text = written_for("postgres", keys).files.at(0).second;
  unsetenv("SWARMPLAN_CANARY");
  CHECK(has(text, "${SWARMPLAN_CANARY"));
  CHECK_FALSE(has(text, "canary"));
}

TEST_CASE("several recipes are ordered at once, each with its label, its left-overs and its warnings") {
  const std::string text =
      "version: '3.3'\nservices: {My_DB: {image: 'postgres:16', user: a}, cache: {image: 'redis:7'}, "
      "proxy: {image: traefik}}\nnetworks: {cache-cluster: {}}\n";
  const auto ordered = planner::pipeline::prepare_recipes(
      {{"stack.yml", text}}, {}, {{"My_DB", "postgres"}, {"cache", "redis"}, {"gone", "redis"}});
  REQUIRE(ordered.size() == 3);
  CHECK(ordered[0].written.left_over == std::vector<std::string>{"user"});
  // The notes also cover the patch release, the version and the left-over settings.
  CHECK(ordered[0].written.notes.size() == 4);
  REQUIRE(ordered[0].written.before_deploy.size() == 2);
  CHECK(std::ranges::any_of(ordered[0].written.before_deploy,
                            [](const auto& each) { return has(each, "Set POSTGRES_PASSWORD"); }));
  CHECK(ordered[1].written.before_deploy.size() == 1);  // The tag redis:7 may pull a later release.
  CHECK(has(ordered[2].refusal, "there is no service gone"));

  const stackfile::StackFile stack = stack_of(text);
  const auto label = [&](const std::string& recipe, const std::string& service) {
    return planner::recipes::member_label(*stackfile::find_recipe(recipe), service, stack.root);
  };
  CHECK(has(ordered[0].written.files[0].second, "node.labels." + label("postgres", "My_DB") + " == 3"));
  CHECK(has(ordered[1].written.files[0].second, "node.labels." + label("redis", "cache") + " == 1"));
  CHECK(label("redis", "cache") == "cache2-member");
  CHECK(label("traefik", "proxy") == "");
}

}  // namespace
}  // namespace cli::test::init_replacement_test
