// A user who starts in the folder of a compose file and follows each message must reach a result.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::no_dead_ends_test {
namespace {

constexpr const char* kShop =
    "services:\n  web:\n    image: registry.example/shop:1\n    deploy: {replicas: 3}\n"
    "    environment:\n      DB_PASSWORD: ${DB_PASSWORD}\n";

}  // namespace

TEST_CASE("without a spec, report and lint take the compose file that init takes") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("stack.yml", "services: {other: {image: x}}\n");
  folder.write("compose.yaml", kShop);
  for (const char* command : {"report", "lint"}) CHECK(run({command}).out == run({command, "compose.yaml"}).out);
  CHECK(has(run({"report"}).out, "compose.yaml"));
  CHECK(run({"report"}).err.empty());
  CHECK(run({"report", "--format", "json"}).err == "reading compose.yaml\n");
  CHECK(run({"lint"}).err == "reading compose.yaml\n");
  CHECK(run({"lint", "--quiet"}).err.empty());

  folder.write("compose.yaml", "services: {web: {image: x, mem_limit: 1g}}\n");
  CHECK(run({"lint"}).code == 1);
  CHECK(run({"lint"}).err.empty());  // The finding already names the file.
  folder.write("compose.override.yml", "services: {}\n");
  CHECK(has(run({"lint"}).err, "compose.override.yml was left out"));

  CHECK(has(run({"init"}).err, "compose.yaml"));
  CHECK(has(run({"lint"}).err, "reading cluster.toml"));
}

TEST_CASE("without a standard name, the only compose or stack file with services is taken") {
  for (const std::string name : {"docker-compose.swarm.yml", "docker-stack.prod.yml", "shop-stack.yaml", "swarm.yml"}) {
    CAPTURE(name);
    const TemporaryFolder folder;
    const WorkingFolder here(folder.path);
    for (const char* other : {"localstack.yml", "deploy.yml", "compose.override.yml", ".stack.yml", "stack.yml.old"})
      folder.write(other, "services: {web: {image: shop}}\n");  // Nothing in it is for a Swarm.
    folder.write("stack-settings.yml", "region: north\n");
    folder.write("stack-list.yml", "services: [web]\n");
    CHECK(has(run({"report"}).err, "no compose file"));
    folder.write(name, kShop);
    for (const char* command : {"report", "lint"}) CHECK(run({command}).out == run({command, name}).out);
    CHECK_FALSE(has(run({"init"}).err, "sample"));
    CHECK(has(read_file("cluster.toml"), "\nfiles = \"" + name + "\""));
  }
}

TEST_CASE("several compose files are named in the error, unless one has a standard name") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("stack.test.yml", kShop);
  folder.write("stack.prod.yml", kShop);
  for (const char* command : {"report", "lint"}) {
    const Outcome refused = run({command});
    CHECK(refused.code == 2);
    CHECK(has(refused.err, "several compose files: stack.prod.yml and stack.test.yml"));
  }
  folder.write("stack.yml", kShop);
  CHECK(has(run({"lint"}).err, "reading stack.yml"));
}

TEST_CASE("a syntax error in the only stack file is reported") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("stack.prod.yml", "services:\n  web: [\n");
  CHECK(has(run({"lint"}).out, "stack.prod.yml:"));
  CHECK(run({"init"}).code == 0);
}

TEST_CASE("plan and stack send the owner of a compose file to init") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("docker-compose.yml", kShop);
  for (const Names& arguments : {Names{"plan"}, {"plan", "docker-compose.yml"}, {"stack", "docker-compose.yml"}}) {
    const Outcome refused = run(arguments);
    CHECK(refused.code == 2);
    CHECK(has(refused.err, "swarmplan init"));
  }
}

TEST_CASE("the method of loading .env that init and lint advise passes --fail-on warning") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("docker-compose.yml", kShop);
  folder.write(".env", "DB_PASSWORD=4lPha-romeo\n");
  CHECK(run({"init"}).code == 0);
  CHECK(run({"lint", "--fail-on", "warning"}).code == 0);
  std::string spec = read_file(folder.path / "cluster.toml");
  for (const char* key : {"env_file =", "variables ="}) spec.insert(spec.find(key), "# ");
  folder.write("cluster.toml", spec);
  const Outcome without = run({"lint", "--fail-on", "warning"});
  CHECK(without.code == 1);
  CHECK(has(without.out, "write `env_file = \".env\"`"));
  const Outcome with = run({"lint", "--fail-on", "warning", "--env-file", ".env"});
  CHECK(with.code == 0);
  CHECK_FALSE(has(with.out, "[password-in-plan]"));
}

TEST_CASE("a spread with a value, and a constraint with one equals sign, are told what to write") {
  const GivenStack given(
      "  web: {image: x, deploy: {placement: {preferences: [{spread: node.labels.site == true}]}}}\n");
  CHECK(has(GivenStack::words({"lint", "stack.yml"}), "spread takes a label without a value"));
  CHECK(has(GivenStack::words({"lint", "stack.yml"}), "fix: write spread: node.labels.site;"));
  given.folder.write("stack.yml",
                     "services: {web: {image: x, deploy: {placement: {constraints: [node.role = worker]}}}}\n");
  for (const char* file : {"stack.yml", "cluster.toml"})
    CHECK(has(GivenStack::words({"lint", file}), "fix: write KEY == VALUE or KEY != VALUE"));
}

TEST_CASE("advice on capacity names no node that swarmplan has made up") {
  const GivenStack given(
      "  web: {image: x, ports: [{target: 80, published: 80, mode: host}],\n"
      "        deploy: {replicas: 3, placement: {constraints: [node.labels.site == true]}}}\n");
  const std::string text = GivenStack::words({"report", "stack.yml", "--details"});
  CHECK(has(text, "add 1 node that may run these tasks"));
  CHECK_FALSE(has(text, "node like"));
}

}  // namespace cli::test::no_dead_ends_test
