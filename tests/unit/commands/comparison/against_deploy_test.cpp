// These tests check how report --against treats data that a deploy leaves behind, changed conditions, and recovery
// times that grow.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::against_deploy_test {
namespace {

const std::string kZones = R"([fra]
a = { managers = 1, nodes = [{ hostname = "a1", role = "worker" }, { hostname = "a2", role = "worker" }] }
b = { managers = 1, nodes = [{ hostname = "b1", role = "worker" }] }
c = { managers = 1, nodes = [{ hostname = "c1", role = "worker" }] }
)";
const std::string kCompose = "[stack]\ncompose = 'stack.yml'\n";
const std::string kRates = "[availability]\nnode = { mtbf = '1y', mttr = '2h' }\nzone = { mtbf = '2y', mttr = '4h' }\n";

struct Version {
  std::string stack;
  std::string spec = kZones;  // If the spec is empty, the stack file is evaluated alone.
};

Names write_version(const GivenStack& given, const Version& version) {
  given.folder.write("stack.yml", version.stack);
  given.folder.write("cluster.toml", version.spec);
  if (version.spec.empty()) return {"report", "stack.yml"};
  return has(version.spec, kCompose) ? Names{"report", "cluster.toml"} : Names{"report", "cluster.toml", "stack.yml"};
}

void expect(const Version& before, const Version& after, int code, const std::string& words) {
  const GivenStack given("");
  const nlohmann::json report = GivenStack::json_of(write_version(given, before));
  given.folder.write("before.json", report.dump());
  Names arguments = write_version(given, after);
  arguments.insert(arguments.end(), {"--against", "before.json"});
  const std::string said = GivenStack::words(arguments);
  INFO(before.stack, after.stack, said);
  CHECK(run(arguments).code == code);
  CHECK_MESSAGE(has(said, words), words);
}

struct Database {
  std::string name = "db";
  std::string source = "data";
  std::string where = "node.hostname == a1";
  std::string volume = "{}";
  std::string variables = {};
  std::string labels = {};
};

std::string stack_of(const Database& db) {
  return fmt::format(R"(services:
  {}:
    image: postgres:17
    environment: {{POSTGRES_PASSWORD: x, {}}}
    volumes: ['{}:/var/lib/postgresql/data']
    deploy: {{placement: {{constraints: [{}]}}, labels: [{}]}}
volumes: {{data: {}, other: {{}}, kept: {{name: shop_data}}}}
)",
                     db.name, db.variables, db.source, db.where, db.labels, db.volume);
}

std::string nfs(const std::string& server, const std::string& folder = "/up") {
  return fmt::format("{{driver_opts: {{type: nfs, o: 'addr={}', device: ':{}'}}}}", server, folder);
}

std::string web(const std::string& keys, const std::string& volumes = "", const std::string& more = "") {
  return fmt::format("services:\n  web: {{image: shop/web:1, {}}}\n{}volumes: {{{}}}\n", keys, more, volumes);
}

TEST_CASE("a database that is pinned to another node leaves its data behind, with or without a layout") {
  const std::string moved = stack_of({.where = "node.hostname == b1"});
  expect({stack_of({})}, {moved}, 1,
         "Worse - The deploy leaves the data of db behind on a1, because db now runs on b1.");
  expect({stack_of({}), ""}, {moved, ""}, 1, "behind on a node with node.hostname == a1");
  expect({stack_of({}), ""}, {stack_of({.where = "node.hostname==A1"}), ""}, 0, "Nothing changed.");
  expect({stack_of({}), ""}, {stack_of({.where = "node.labels.db == true"}), ""}, 1, "may leave the data of db");
}

TEST_CASE("the nodes decide, and not how a constraint names them") {
  const std::string by_label = stack_of({.where = "node.labels.db == true"});
  const auto label_on = [](const char* node) {
    return kZones + fmt::format("[cluster.labels]\n'db=true' = ['{}']\n", node);
  };
  expect({stack_of({})}, {by_label, label_on("a1")}, 0, "Nothing changed.");
  expect({by_label, label_on("a1")}, {by_label, label_on("a2")}, 1, "behind on a1, because db now runs on a2");
  expect({stack_of({.where = ""})}, {stack_of({})}, 0, "db now runs only on a1. Check that its data is there");

  const std::string block = "{driver: rexray/ebs}";
  expect({stack_of({.volume = block})}, {stack_of({.where = "node.hostname == a2", .volume = block})}, 0, "Nothing");
  expect({stack_of({.volume = block})}, {stack_of({.where = "node.hostname == b1", .volume = block})}, 1, "in fra.a");
}

TEST_CASE("another volume, folder, data folder or stack leaves data behind") {
  const std::string left = "The deploy leaves the data of db behind";
  for (const Database& db : {Database{.source = "other"},
                             {.source = "/srv/db"},
                             {.volume = "{name: new}"},
                             {.volume = "{external: true}"},
                             {.variables = "PGDATA: /var/lib/postgresql/data/new"}})
    expect({stack_of({})}, {stack_of(db)}, 1, left);
  expect({stack_of({.source = "/srv/db"})}, {stack_of({.source = "/srv/pg"})}, 1, "behind in the folder /srv/db");
  const auto named = [](const char* name) { return fmt::format("[cluster]\nname = '{}'\n", name) + kZones + kCompose; };
  expect({stack_of({}), named("shop")}, {stack_of({}), named("store")}, 1, "behind in the volume shop_data");
  expect({stack_of({}), named("shop")}, {stack_of({.source = "kept"}), named("store")}, 0, "Nothing changed.");
}

TEST_CASE("other names for the same data are not worse, and neither is data that is disposable") {
  expect({stack_of({})}, {stack_of({.name = "postgres"})}, 0, "postgres replaces db.");
  expect({stack_of({})}, {stack_of({.name = "postgres", .where = "node.hostname == b1"})}, 1, "behind on a1");
  expect({stack_of({})}, {stack_of({.source = "kept"})}, 1, "only if the stack is called shop");
  const std::string named = "[cluster]\nname = 'shop'\n" + kZones;
  expect({stack_of({}), named}, {stack_of({.source = "kept"}), named}, 0, "Nothing changed.");
  expect({stack_of({})}, {stack_of({.name = "postgres", .source = "other"})}, 1, "leaves the data of postgres behind");
  expect({stack_of({.source = "/srv//db/"})},
         {stack_of({.volume = "{driver_opts: {type: none, o: bind, device: /srv/db}}"})}, 0, "Nothing changed.");
  expect({stack_of({})}, {stack_of({.source = "other", .labels = "swarmplan.data=disposable"})}, 0,
         "nothing got worse");
}

TEST_CASE("a repair that brings a condition is not worse, and names the data to copy") {
  const std::string mount = "volumes: ['up:/uploads']";
  expect({web(mount, "up: {}")}, {web(mount, "up: " + nfs("nas"))}, 0, "The data of web must move");
  expect({web(mount, "up: " + nfs("a1"))}, {web(mount, "up: " + nfs("nas"))}, 0, "holds only if the storage behind");
  expect({web(mount, "up: " + nfs("nas"))}, {web(mount, "up: " + nfs("nas", "/new"))}, 1, "must move");
}

TEST_CASE("a repair does not hide another export, an empty store or a long delay") {
  const std::string mount = "volumes: ['up:/uploads']";
  expect({web(mount, "up: " + nfs("nas"))}, {web(mount + ", deploy: {replicas: 3}", "up: " + nfs("nas", "/new"))}, 1,
         "must move");
  expect({stack_of({})}, {stack_of({.where = "", .volume = nfs("nas")})}, 1, "must move");
  expect({web("deploy: {placement: {constraints: [node.hostname == a1]}}"), kZones + kRates},
         {web("deploy: {restart_policy: {delay: 48h}}"), kZones + kRates}, 1, "because web may be down for");
}

TEST_CASE("a mount that moves or that covers another is named") {
  const std::string volumes = "up: {}, more: {}";
  const Version before{web("volumes: ['up:/data']", volumes)};
  expect(before, {web("volumes: ['up:/files']", volumes)}, 0, "at /files, and no longer at /data");
  expect(before, {web("volumes: ['up:/data', 'more:/data/uploads']", volumes)}, 1, "now covers /data/uploads");
}

TEST_CASE("a device is compared without its secrets and its further servers") {
  const auto with_device = [](const std::string& device) {
    return Version{web("volumes: ['up:/files']", "up: {driver_opts: {type: ceph, device: '" + device + "'}}")};
  };
  expect(with_device("m1,m2:/x"), with_device("m1,m2,m3:/x"), 0, "Nothing changed.");
  expect(with_device("m1:/a/@docker/x"), with_device("m1:/b/@docker/x"), 1, "must move");
  expect(with_device(":s3,key=secret:a"), with_device(":s3,key=secret:b"), 1, "at :s3:a to the volume up at :s3:b");
}

TEST_CASE("conditions are compared by what they demand") {
  const std::string volumes = fmt::format("up: {0}, renamed: {0}, far: {1}", nfs("nas"), nfs("far"));
  const auto mounting = [&](const std::string& mounts, const std::string& more = "") {
    return Version{web("volumes: [" + mounts + "]", volumes, more)};
  };
  const std::string one_file = "'/etc/a.conf:/etc/a.conf:ro'";
  const std::string two_files = one_file + ", '/etc/b.conf:/etc/b.conf:ro'";
  expect(mounting(two_files), mounting(one_file), 0, "Nothing changed");
  expect(mounting(one_file), mounting(two_files), 1, "/etc/b.conf");
  expect(mounting("'up:/files'"), mounting("'renamed:/files'"), 0, "Nothing changed");
  expect(mounting("'up:/files', 'far:/more'"), mounting("'up:/files'"), 0, "othing");
  expect(mounting("'up:/files'"), mounting("'up:/files'", "  api: {image: shop/api:1, volumes: ['up:/files']}\n"), 0,
         "nothing got worse");
  expect(mounting("'up:/files'"), mounting("'up:/files', 'far:/more'"), 1, "because it uses far");
}

TEST_CASE("the order of services that share an anchor changes nothing") {
  const auto in_order = [](const char* first, const char* second) {
    return Version{
        fmt::format("x-all: &all {{image: shop/web:1, environment: ['URL=${{A:?}}@${{B:-db}}']}}\n"
                    "services:\n  {}: *all\n  {}: *all\n",
                    first, second)};
  };
  expect(in_order("web", "api"), in_order("api", "web"), 0, "Nothing changed.");
}

TEST_CASE("a condition has a kind and a subject") {
  const GivenStack given("  web: {image: shop/web:1, volumes: ['/mnt/nfs/files:/files']}\n");
  const nlohmann::json condition = GivenStack::application().at("only_if").at(0);
  CHECK(condition.at("kind") == "shared-storage");
  CHECK(condition.at("subject") == Names{"/mnt/nfs"});
}

TEST_CASE("a restart that takes more than half as long again is worse") {
  expect({web("")}, {web("deploy: {restart_policy: {delay: 1h}}")}, 1, "its restart delay went from 5 s to 3600 s");
  expect({web("")}, {web("deploy: {restart_policy: {delay: 10s}}")}, 0, "Nothing changed.");
  expect({web("")}, {web(""), kZones + "[network]\ndispatcher_heartbeat = '60s'\n"}, 1, "the heartbeat went from 5 s");
}

TEST_CASE("one more worker is worse only if a state is, and then the line says why") {
  const auto with_workers = [](int count) {
    return kRates + "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\n" +
           fmt::format("c = {{ managers = 1, workers = {} }}\n", count);
  };
  expect({web(""), with_workers(1)}, {web(""), with_workers(2)}, 0, "Nothing changed.");
  const std::string two = web("deploy: {replicas: 2}");
  expect({two, with_workers(1)}, {two, with_workers(2)}, 1, "because both tasks may be in fra.c");
  expect({two, kZones + kRates}, {two, kZones + kRates + "region = { p = 0.0001 }\n"}, 1, "failure rate for region");
}

}  // namespace
}  // namespace cli::test::against_deploy_test
