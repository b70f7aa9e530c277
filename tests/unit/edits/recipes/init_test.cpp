// These tests cover init, which writes a spec for the user's folder and replaces the user's services with recipes.
#include <doctest/doctest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/support/outcome.hpp"
#include "tests/unit/edits/recipes/written_recipe.hpp"

namespace cli::test::init_test {
namespace {

using nlohmann::json;
using written_recipe::Fitted;
using written_recipe::fitted;
using written_recipe::has;
using written_recipe::has_item;
using written_recipe::read_as_json;

TEST_CASE("init names the compose file of the folder, with the goals that it meets and a schema that exists") {
  const TemporaryFolder folder;
  std::filesystem::create_directory(folder.path / "My Shop");
  folder.write("My Shop/docker-compose.yml",
               "services: {db: {image: 'postgres:16', volumes: ['db:/data']}}\nvolumes: {db: {}}\n");
  const std::string path = folder.file("My Shop/cluster.toml");
  REQUIRE(run({"init", path}).code == 0);
  const json report = json::parse(run({"report", path, "--format", "json"}).out);
  CHECK(report["cluster"]["name"] == "myshop");
  CHECK(report["application"]["weakest"] == "db");
  CHECK_FALSE(has(run({"lint", path}).out, "goal-missed"));
  CHECK(read_file(path).starts_with("#:schema ./cluster.schema.json\n"));
  CHECK(read_file(folder.file("My Shop/cluster.schema.json")) == run({"schema"}).out);
  CHECK(run({"fmt", path}).out.starts_with("#:schema ./cluster.schema.json\n"));
}

TEST_CASE("init writes a sample only if it has skipped no file with services") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  CHECK(has(run({"init", "first.toml"}).err, "only a sample, because no Compose file or stack file was found"));
  folder.write("shop.yml", "services: {shop: {image: x}}\n");
  CHECK(has(run({"init", "second.toml"}).err, "skipped shop.yml"));
  for (const char* name : {"compose.a.yml", "compose.b.yml"}) folder.write(name, "services: {shop: {image: x}}\n");
  const Outcome several = run({"init", "-"});
  CHECK(several.code == 0);
  CHECK_FALSE(has(several.out, "[services."));
  for (const char* name : {"compose.a.yml", "compose.b.yml", "shop.yml"}) CHECK(has(several.out, name));
}

TEST_CASE("init keeps the managers active, and gives a service the role that it asks for") {
  for (const char* constraint : {"node.role == manager", "node.role != worker", "node.role == ${ROLE:-manager}",
                                 "node.labels.role == manager", "node.role == worker", "node.role != manager"}) {
    CAPTURE(constraint);
    const TemporaryFolder folder;
    const WorkingFolder here(folder.path);
    folder.write("compose.yaml", "services: {web: {image: x, mem_limit: 1g, deploy: {placement: {constraints: ['" +
                                     std::string(constraint) + "']}}}}\n");
    REQUIRE(run({"init"}).code == 0);
    CHECK(has(read_file("cluster.toml"), R"(on = ["manager", "worker"])"));
    const Outcome linted = run({"lint"});
    CHECK_MESSAGE(linted.code == 0, linted.out);
  }
}

TEST_CASE("a recipe with members says that they need node labels, and the command that it names prints them") {
  for (const std::string recipe : {"postgres", "redis", "traefik", "mariadb"}) {
    CAPTURE(recipe);
    const TemporaryFolder folder;
    const WorkingFolder here(folder.path);
    const bool has_members = recipe != "traefik";
    CHECK(has(run({"init", "--recipe", recipe}).err,
              "need node labels before they can run, and swarmplan report --details prints them") == has_members);
    folder.write("cluster.toml", "[stack]\ncompose = 'recipes/" + recipe +
                                     "/stack.yml'\n"
                                     "[eu]\na = { managers = 1 }\nb = { managers = 1 }\nc = { managers = 1 }\n");
    CHECK(has(run({"report", "--details"}).out, "-member=3") == has_members);
  }
}

TEST_CASE("a recipe takes its service from the only stack file, and is written without a file that does not fit") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("stack.prod.yml", "services: {queue: {image: redis}}\n");
  CHECK(has(run({"init", "--recipe", "redis", "first"}).err, "Take the service queue out of stack.prod.yml"));
  for (const char* text : {"services: {a: {image: redis}, b: {image: redis}}\n", "services: [\n"}) {
    folder.write("stack.prod.yml", text);
    const Outcome written = run({"init", "--recipe", "redis", "-"});
    CHECK(written.code == 0);
    CHECK(has(written.err, "stack.prod.yml was left out, so the recipe replaces nothing"));
  }
  folder.write("stack.test.yml", "services: {queue: {image: redis}}\n");
  const Outcome several = run({"init", "--recipe", "redis", "-"});
  CHECK(several.code == 0);
  CHECK(has(several.err, "stack.prod.yml and stack.test.yml were left out"));
}

TEST_CASE("init keeps a schema file that exists, and its folder lints clean") {
  const TemporaryFolder folder;
  REQUIRE(run({"init", folder.file("cluster.toml")}).code == 0);
  const Outcome linted = run({"lint", folder.path.string(), "--fail-on", "info"});
  CHECK_MESSAGE(linted.code == 0, linted.out, linted.err);
  folder.write("cluster.schema.json", "mine");
  CHECK(run({"init", folder.file("second.toml")}).code == 0);
  CHECK(read_file(folder.file("cluster.schema.json")) == "mine");
}

TEST_CASE("lint leaves the schema of init alone if a shell names all files of the folder") {
  const TemporaryFolder folder;
  REQUIRE(run({"init", folder.file("cluster.toml")}).code == 0);
  const Outcome both = run({"lint", folder.file("cluster.schema.json"), folder.file("cluster.toml")});
  CHECK_MESSAGE(both.code == 0, both.out, both.err);
  const Outcome alone = run({"lint", folder.file("cluster.schema.json")});
  CHECK(alone.code == 2);
  CHECK(has(alone.out + alone.err, "this is a JSON Schema"));
}

TEST_CASE("the address pool of init leaves the usual private networks free") {
  const std::string spec = run({"init", "-"}).out;
  for (const std::string address : {"10.0.0.5", "10.1.2.3", "10.128.0.2", "172.31.4.5", "192.168.1.2", "100.64.0.9"}) {
    const std::string node = "[fra.d]\nnodes = [{ hostname = 'x', role = 'worker', address = '" + address + "' }]\n";
    CHECK_MESSAGE(run({"bootstrap", "-"}, spec + node).code == 0, address);
  }
  CHECK(has(run({"bootstrap", "-"}, spec).out, "10.77.0.0/16"));
}

TEST_CASE("each recipe is written as the example has it, lints clean, and survives a node and a zone") {
  for (const std::string recipe : {"postgres", "redis", "traefik"}) {
    CAPTURE(recipe);
    const TemporaryFolder folder;
    const WorkingFolder here(folder.path);
    REQUIRE(run({"init", "--recipe", recipe}).code == 0);
    for (const auto& file : std::filesystem::directory_iterator(repository("examples/recipes/" + recipe)))
      // The other files of the MariaDB recipe are compared in init_mariadb_test.
      if (recipe != "mariadb" || file.path().extension() == ".md")
        CHECK(read_file(folder.file("recipes/" + recipe + "/" + file.path().filename().string())) ==
              read_file(file.path().string()));
    const std::string stack = "recipes/" + recipe + "/stack.yml";
    const Outcome linted = run({"lint", stack, "--fail-on", "info"});
    CHECK_MESSAGE(linted.code == 0, linted.out);
    CHECK(json::parse(run({"report", stack, "--format", "json"}).out)["application"]["weakest"].is_null());

    std::string spec = "[goals]\napplication = { zone = 1 }\n[stack]\ncompose = '" + stack + "'\n";
    for (const std::string number : {"1", "2", "3"})
      spec += "[eu.z" + number + "]\nmanagers = { count = 1, labels = { db-member = '" + number +
              "', redis-member = '" + number + "' } }\n";
    const Outcome lint_outcome = run({"lint", folder.write("cluster.toml", spec), "--fail-on", "warning"});
    CHECK_MESSAGE(lint_outcome.code == 0, lint_outcome.out, lint_outcome.err);
  }
}

TEST_CASE("a recipe overwrites nothing, and leaves nothing behind") {
  const TemporaryFolder folder;
  folder.write("README.md", "mine");
  const Outcome outcome = run({"init", "--recipe", "redis", folder.path.string()});
  CHECK(outcome.code == 3);
  CHECK(has(outcome.err, "README.md: exists already"));
  CHECK(read_file(folder.file("README.md")) == "mine");
  CHECK_FALSE(std::filesystem::exists(folder.file("stack.yml")));
}

TEST_CASE("a recipe is refused if it is not clear which service it replaces") {
  const auto refusal = [](const std::string& file, std::vector<std::string> words = {}) {
    words.insert(words.begin(), {"init", "--recipe", "redis", "--in", "-", "-"});
    const Outcome outcome = run(words, file);
    CHECK(outcome.code == 2);
    CHECK(outcome.out.empty());
    return outcome.err;
  };
  CHECK(
      has(refusal("services: {a: {image: redis}, b: {image: redis}}"), "a and b run Redis; choose one with --replace"));
  CHECK(has(refusal("services: {a: {image: nginx}}"), "no service of <stdin> runs Redis"));
  CHECK(has(refusal("services: {a: {image: redis}}", {"--replace", "b"}), "there is no service b"));
  CHECK(has(refusal("services: {'a b': {image: redis}}"), "is not the name of a service"));
  CHECK(has(refusal("services: [\n"), "invalid-syntax"));
}

TEST_CASE("--replace says so if it names another service than the one that is meant") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("compose.yaml", "services: {db: {image: 'postgres:16'}, shop: {image: 'mysql:8'}}\n");
  const auto replace = [](const std::string& name) {
    return run({"init", "--recipe", "postgres", "--replace", name, "-"});
  };
  CHECK(replace("DB").code == 2);
  CHECK(has(replace("DB").err, "did you mean db?"));
  CHECK(replace("shop").code == 2);
  CHECK(has(replace("shop").err, "shop runs MySQL, and the recipe runs PostgreSQL"));
  CHECK(replace("second").code == 0);
  CHECK(has(replace("second").err, "There is no service second in compose.yaml"));
}

TEST_CASE("the recipe for PostgreSQL takes the names, networks, port, credentials and version of the old service") {
  const auto [stack, said, text] = fitted("postgres", R"(
services:
  main_db:
    image: postgres:15.4-alpine
    container_name: shop-database
    command: postgres -p 5433 -c max_connections=300
    environment: ["POSTGRES_USER=o'neil $$x", POSTGRES_PASSWORD_FILE=/run/secrets/pg, POSTGRES_DB, TZ=UTC]
    secrets: [pg]
    networks: {back: {aliases: [pg]}}
    ports: ["15432:5433"]
    volumes: ["${DATA:-./data}:/var/lib/postgresql/data", "./init.sql:/docker-entrypoint-initdb.d/init.sql"]
networks: {back: {internal: true}}
secrets: {pg: {external: true}}
)");
  const json &front = stack["services"]["main_db"], &member = stack["services"]["main-db-member1"];
  CHECK(front["networks"] == json::parse(R"({"back": {"aliases": ["pg", "shop-database"]}, "main-db-cluster": {}})"));
  CHECK(front["ports"] == json{"15432:5433"});
  CHECK(has(front.dump(), "bind :5433"));
  CHECK(stack["x-settings"] == json{{"POSTGRES_USER", "o'neil $$x"},
                                    {"POSTGRES_PASSWORD_FILE", "/run/secrets/pg"},
                                    {"POSTGRES_DB", "${POSTGRES_DB:-}"},
                                    {"POSTGRES_MAJOR", "15"},
                                    {"TZ", "UTC"}});
  CHECK(member["environment"]["POSTGRES_MAJOR"] == "15");
  CHECK(member["secrets"] == json{"pg"});
  CHECK(stack["secrets"]["pg"]["external"] == "true");
  CHECK(stack["networks"]["back"]["internal"] == "true");
  CHECK_FALSE(stack.contains("version"));
  CHECK(has(member["environment"]["PATRONI_CONFIGURATION"], "\n        max_connections: \"300\"\n"));
  CHECK(has_item(member["volumes"], "./init.sql:/docker-entrypoint-initdb.d/init.sql"));
  CHECK_FALSE(has(text, "left-over"));
}

TEST_CASE("the recipe for PostgreSQL says what it cannot keep") {
  const auto [stack, said, text] =
      fitted("postgres", "version: '3.3'\nservices: {db: {image: 'postgis/postgis:11-3.3'}}");
  CHECK(has(said, "and you had 11"));
  CHECK(has(said, "db had no password"));
  CHECK(has(said, "does not use your image"));
  CHECK(has(said, "Change it to \"3.8\""));
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("db.env", "POSTGRES_PASSWORD=secret\n");
  const Fitted from_file =
      fitted("postgres", "version: '3.9'\nservices: {db: {image: 'postgres:16.4', env_file: db.env}}");
  CHECK(from_file.stack["version"] == "3.9");
  CHECK(from_file.stack["x-settings"] == json{{"POSTGRES_MAJOR", "16"}});
  CHECK(from_file.stack["services"]["db-member2"]["env_file"] == "db.env");
  CHECK(from_file.said.empty());
}

TEST_CASE("the recipe for Redis takes the password and the options, and asks for no password where there was none") {
  const Fitted own = fitted("redis",
                            "services: {cache: {image: 'redis:7', command: 'redis-server --appendonly yes "
                            "--requirepass \"a b\" --port 7000 --maxmemory 1gb'}}");
  CHECK(own.stack["x-settings"] == json{{"REDIS_PASSWORD", "a b"}, {"REDIS_OPTIONS", "--maxmemory 1gb"}});
  CHECK(has(own.stack["services"]["cache"].dump(), "bind :7000"));
  CHECK(own.stack["services"].contains("cache-member1"));
  CHECK(fitted("redis", "services: {redis: {image: redis, environment: {REDIS_PASSWORD: x}}}")
            .stack["x-settings"]["REDIS_PASSWORD"] == "");
  const Fitted scripted = fitted("redis",
                                 "services: {redis: {image: redis, environment: {REDIS_PASSWORD: x}, "
                                 "command: [sh, -c, 'redis-server --requirepass $$REDIS_PASSWORD; true']}}");
  CHECK(scripted.stack["x-settings"]["REDIS_PASSWORD"] == "x");
  CHECK(scripted.mark() == "command");
}

TEST_CASE("two recipes of one kind share a stack") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  for (const std::string name : {"cache", "queue"})
    REQUIRE(run({"init", "--recipe", "redis", "--replace", name, name}).code == 0);
  const json cache = read_as_json(read_file("cache/stack.yml"));
  const json queue = read_as_json(read_file("queue/stack.yml"));
  for (const char* kind : {"services", "networks", "volumes"})
    for (const auto& each : cache[kind].items()) CHECK_FALSE(queue[kind].contains(each.key()));
  const Outcome report = run({"report", "cache/stack.yml", "queue/stack.yml", "--format", "json"});
  CHECK(json::parse(report.out)["application"]["weakest"].is_null());
}

TEST_CASE("the recipe for Traefik keeps entry points, resolvers and routes, and changes provider and challenge") {
  const auto [stack, said, text] = fitted("traefik", R"(
services:
  proxy:
    image: traefik:v3.1
    command: --providers.docker --providers.docker.exposedByDefault=false --entryPoints.plain.address=:8000
      --entryPoints.tls.address=:8443 --entryPoints.tls.http.middlewares=headers@docker --log.level INFO
      --certificatesResolvers.main.acme.tlsChallenge --certificatesResolvers.main.acme.storage=/le/acme.json
    ports: ["80:8000", "443:8443"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock", "le:/le", "./dynamic:/dynamic:ro"]
    labels: [traefik.enable=true, traefik.http.middlewares.headers.headers.frameDeny=true]
volumes: {le: {}}
)");
  const json& proxy = stack["services"]["proxy"];
  for (const char* flag : {"--providers.swarm.exposedByDefault=false", "--entryPoints.plain.address=:8000",
                           "--log.level=INFO", "--entrypoints.plain.allowACMEByPass=true",
                           "--entrypoints.tls.http.middlewares=headers@swarm,traefik-retry@swarm",
                           "--certificatesresolvers.main.acme.httpChallenge.entryPoint=traefik-inner"})
    CHECK_MESSAGE(has_item(proxy["command"], flag), flag);
  for (const char* gone : {"docker", "tlsChallenge", "/le/", ".web.", ".le."})
    CHECK_MESSAGE(!has(proxy["command"].dump(), gone), gone);
  CHECK(proxy["ports"] == json{"80:8000", "443:8443"});
  CHECK(has_item(proxy["volumes"], "./dynamic:/dynamic:ro"));
  CHECK_FALSE(has_item(proxy["volumes"], "le:/le"));
  CHECK(proxy["deploy"]["labels"]["traefik.http.routers.traefik-challenge.entrypoints"] == "plain");
  CHECK(proxy["deploy"]["labels"]["traefik.http.middlewares.headers.headers.frameDeny"] == "true");
}

TEST_CASE("the recipe for Traefik has only the challenge that its resolvers need") {
  const std::string head = "services: {traefik: {image: traefik, command: [--entrypoints.web.address=:80";
  CHECK_FALSE(has(fitted("traefik", head + "]}}").stack.dump(), "acme"));
  const json by_dns = fitted("traefik", head + ", --certificatesresolvers.r.acme.dnschallenge.provider=ovh]}}").stack;
  CHECK(has_item(by_dns["services"]["traefik"]["command"], "--certificatesresolvers.r.acme.dnschallenge.provider=ovh"));
  CHECK(by_dns["volumes"].contains("traefik-acme"));
  CHECK_FALSE(has(by_dns.dump(), "httpChallenge"));
  CHECK_FALSE(has(by_dns.dump(), "traefik-challenge"));
  CHECK(has(
      fitted("traefik", "services: {traefik: {image: traefik, volumes: ['./t.yml:/etc/traefik/traefik.yml']}}").said,
      "has its settings in a file or in variables"));
}

TEST_CASE("the recipe for Traefik gets no file that would replace its flags, and passes the user's filter") {
  const auto [stack, said, text] = fitted("traefik", R"yaml(
services:
  traefik:
    image: traefik:v2.11
    command: ["--entrypoints.web.address=:80", "--providers.docker.constraints=Label(`a`,`b`)", --pilot.token=x]
    configs: [{source: settings, target: /etc/traefik/traefik.yml}, {source: routes, target: /routes.yml}]
configs: {settings: {external: true}, routes: {external: true}}
)yaml");
  const json& traefik = stack["services"]["traefik"];
  CHECK(traefik["configs"].size() == 1);
  CHECK(stack["configs"].contains("routes"));
  CHECK(has(traefik["command"].dump(),
            "constraints=(Label(`a`,`b`)) || Label(`traefik.swarm.network`, `traefik-peers`)"));
  CHECK(traefik["deploy"]["labels"]["traefik.swarm.network"] == "traefik-peers");
  CHECK(has(said, "were not copied: option --pilot.token and config settings"));
  CHECK(has(said, "You had Traefik 2"));
}

TEST_CASE("the recipe for Traefik defines the user's volumes, and turns on no route that was off") {
  const auto [stack, said, text] = fitted("traefik", R"(
services:
  traefik:
    image: traefik
    command: ["--entrypoints.web.address=:80"]
    volumes: ["logs:/logs", "/etc/letsencrypt:/etc/letsencrypt:ro"]
    labels: [traefik.enable=false, traefik.http.routers.api.service=api@internal]
volumes: {logs: {}}
)");
  CHECK(stack["volumes"] == json::parse(R"({"logs": {}})"));
  CHECK(has_item(stack["services"]["traefik"]["volumes"], "/etc/letsencrypt:/etc/letsencrypt:ro"));
  CHECK_FALSE(has(stack.dump(), "api@internal"));
  CHECK(has(said, "label traefik.http.routers.api.service"));
}

TEST_CASE("a variable in a port of Traefik adds no second entry point") {
  const json stack = fitted("traefik", R"(
services:
  traefik:
    image: traefik
    command: ["--entrypoints.web.address=:${PORT:-80}", --certificatesresolvers.r.acme.tlschallenge]
    ports: ["80:${PORT:-80}"]
)")
                         .stack;
  CHECK(has_item(stack["services"]["traefik"]["command"], "--entrypoints.web.allowACMEByPass=true"));
  CHECK_FALSE(has(stack.dump(), "entrypoints.challenge"));
}

TEST_CASE("the recipe for Redis keeps a variable whole, and names the options that its members cannot have") {
  const auto [stack, said, text] = fitted("redis", R"yaml(
services:
  redis:
    image: redis:8
    command: redis-server --requirepass ${SECRET:?set a password} --databases 4 --port "$$(touch x)"
)yaml");
  CHECK(stack["x-settings"] == json{{"REDIS_PASSWORD", "${SECRET:?set a password}"}, {"REDIS_OPTIONS", ""}});
  CHECK_FALSE(has(stack.dump(), "touch"));
  CHECK(has(said, "option --databases and option --port"));
  CHECK(stack["x-server"]["image"] == "redis:8-alpine");
  const Fitted hidden = fitted("redis", "services: {redis: {image: redis, command: [redis-server, /redis.conf]}}");
  CHECK(has(hidden.stack["x-settings"]["REDIS_PASSWORD"], "${REDIS_PASSWORD?"));
}

TEST_CASE("the recipe for PostgreSQL reads the version of a derived image, and cannot be deployed without a password") {
  const auto [stack, said, text] = fitted("postgres",
                                          "services: {db: {image: 'photos/postgres:14-pgvectors0.2@sha256:ab', "
                                          "environment: [POSTGRES_PASSWORD=]}}");
  CHECK(stack["x-settings"]["POSTGRES_MAJOR"] == "14");
  CHECK(has(stack["x-settings"]["POSTGRES_PASSWORD"], "${POSTGRES_PASSWORD:?"));
  CHECK(has(said, "may lack extensions"));
}

TEST_CASE("the pages of a recipe name the user's service, and init names an override file that it leaves out") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("compose.yaml", "services: {pg-master: {image: 'postgres:16', environment: {POSTGRES_PASSWORD: x}}}\n");
  folder.write("compose.override.yaml", "services: {}\n");
  CHECK(has(run({"init"}).err, "compose.override.yaml was left out"));
  CHECK(has(run({"init", "--recipe", "postgres"}).err, "compose.override.yaml was left out"));
  const std::string pages = read_file("recipes/postgres/README.md") + read_file("recipes/postgres/OPERATIONS.md");
  CHECK(has(pages, " service=pg-master "));
  for (const char* old : {"`db`", "_db", "db-member"}) CHECK_MESSAGE(!has(pages, old), old);
  const Outcome report = run({"report", "recipes/postgres/stack.yml", "--format", "json"});
  CHECK(json::parse(report.out)["application"]["weakest"].is_null());
}

}  // namespace
}  // namespace cli::test::init_test
