// `report` and `lint` must interpret stack files as `docker stack deploy` does. Expected values come from `docker stack
// config` 28.2.2, which tests/comparisons/docker_client/same_report.py also runs on random files.
#include <doctest/doctest.h>

#include <iterator>
#include <set>
#include <sstream>

#include "tests/support/given_stack.hpp"

namespace cli::test::as_deployed_test {
namespace {

const std::string kWeb =
    "  web: {image: shop/web, ports: ['80:80'], environment: {DB_HOST: db}, deploy: {replicas: 2}}\n";
const std::string kVersion = "version: '3.8'\n";

std::string node_verdict(const Names& files = {"stack.yml"}) {
  return GivenStack::application(files)["verdict"]["node"];
}

/// Returns the arguments of the last lint command that `text` mentions.
Names lint_command_in(const std::string& text) {
  const std::size_t begin = text.rfind("swarmplan lint ");
  REQUIRE_MESSAGE(begin != std::string::npos, text);
  std::istringstream line(text.substr(begin, text.find('\n', begin) - begin));
  const Names words{std::istream_iterator<std::string>(line), {}};
  return {words.begin() + 1, words.end()};
}

/// Returns each finding separately, including the findings that lint has merged.
std::multiset<std::string> positions_in(const nlohmann::json& findings) {
  std::multiset<std::string> positions;
  for (nlohmann::json finding : findings) {
    positions.merge(positions_in(finding.value("also", nlohmann::json::array())));
    finding.erase("also");
    for (const char* key : {"message", "help"}) {
      const std::string words = finding[key];
      finding[key] = words.substr(0, words.find("; the same "));
    }
    positions.insert(finding.dump());
  }
  return positions;
}

}  // namespace

TEST_CASE("keys that deploy ignores change no verdict") {
  for (const std::string key : {"tmpfs: /var/lib/postgresql/data", "network_mode: 'service:web'"}) {
    const GivenStack given(kWeb + "  db: {image: 'postgres:17', " + key + "}\n");
    const nlohmann::json with_key = GivenStack::application();
    given.folder.write("stack.yml", kVersion + "services:\n" + kWeb + "  db: {image: 'postgres:17'}\n");
    CHECK_MESSAGE(with_key["parts"] == GivenStack::application()["parts"], key);
  }
}

TEST_CASE("a file with a key that deploy refuses has the verdict of its conversion") {
  for (const std::string key : {"profiles: [prod]", "scale: 0", "mem_reservation: 900g"}) {
    const GivenStack given(kWeb + "  db: {image: 'postgres:17', " + key + "}\n");
    const nlohmann::json with_key = GivenStack::application();
    CHECK_MESSAGE(with_key["only_if"].dump().find("conversion") != std::string::npos, key);
    given.folder.write("stack.yml", kVersion + "services:\n" + kWeb + "  db: {image: 'postgres:17'}\n");
    CHECK_MESSAGE(with_key["parts"] != GivenStack::application()["parts"], key);
  }
}

TEST_CASE("restart: no holds only in the compose files of a spec") {
  const GivenStack given("  web: {image: shop, restart: 'no'}\n");
  CHECK(node_verdict() == "recovers");
  CHECK(node_verdict({"cluster.toml"}) == "may_stop");
}

TEST_CASE("a later file replaces a whole volume") {
  const GivenStack given("");
  given.folder.write("stack.yml",
                     kVersion +
                         "services: {files: {image: files, volumes: ['data:/data']}}\n"
                         "volumes: {data: {driver_opts: {type: nfs, o: addr=192.0.2.9, device: ':/e'}}}\n");
  CHECK(node_verdict() == "recovers");
  for (const std::string volume : {"", "{}", "{name: kept}", "{driver: local}", "{labels: [a=b]}"}) {
    given.folder.write("more.yml", kVersion + "volumes:\n  data: " + volume + "\n");
    CHECK_MESSAGE(node_verdict({"stack.yml", "more.yml"}) == "may_stop", volume);
    CHECK(has(GivenStack::words({"lint", "-c", "stack.yml", "-c", "more.yml"}), "volumes.data loses driver_opts of"));
  }
  given.folder.write("more.yml", kVersion + "volumes: {data: {external: true}}\n");
  CHECK_FALSE(has(GivenStack::words({"lint", "-c", "stack.yml", "-c", "more.yml"}), "loses"));
}

TEST_CASE("the tags of Compose remove nothing from a stack file") {
  const GivenStack given(
      "  web: {image: shop, deploy: {replicas: 2, placement: {constraints: [node.hostname==w1]}}}\n");
  for (const std::string list : {"!override [node.role==worker]", "!reset []"}) {
    given.folder.write("more.yml", kVersion + "services: {web: {deploy: {placement: {constraints: " + list + "}}}}\n");
    CHECK(node_verdict({"nodes.txt", "stack.yml", "more.yml"}) == "stops");
    CHECK(has(GivenStack::words({"lint", "-c", "stack.yml", "-c", "more.yml"}), "which only docker compose obeys"));
  }
}

TEST_CASE("lint names what a merge loses, in the file that has it") {
  const GivenStack given(
      "  web: {image: shop, read_only: true, ports: ['53:53/udp', '80:80'], dns: 192.0.2.1, volumes: ['data:/d'],\n"
      "        environment: [DEBUG=1], healthcheck: {test: 'true'}, logging: {driver: local}}\n");
  for (const auto& [keys, said] : std::vector<std::pair<std::string, std::string>>{
           {"read_only: false", "services.web.read_only has no effect"},
           {"environment: {DEBUG: ''}", "services.web.environment.DEBUG has no effect"},
           {"ports: ['53:53']", "loses the port 53/udp to 53/tcp"},
           {"healthcheck: {test: [NONE]}", "does not replace the test"},
           {"logging: {options: {max-file: '2'}}", "loses its options"},
           {"ports: ['80:8080'], dns: [192.0.2.1], volumes: ['/srv:/d'], deploy: {replicas: 0}", ""}}) {
    given.folder.write("more.yml", kVersion + "services: {web: {" + keys + "}}\n");
    const std::string found = GivenStack::words({"lint", "-c", "stack.yml", "-c", "more.yml"});
    CHECK_MESSAGE(has(found, said), found);
    CHECK_MESSAGE(has(found, "stack-key-ignored") == !said.empty(), found);
    CHECK_MESSAGE(!has(found, "error"), found);
  }
  given.folder.write("more.yml", "services: {web: {user: shop}}\n");
  CHECK(has(GivenStack::words({"lint", "-c", "stack.yml", "-c", "more.yml"}),
            "this file has no version, and stack.yml has the version 3.8"));
}

TEST_CASE("a file that adds nothing changes nothing, and neither does indentation") {
  const GivenStack given("  web: {image: shop}\n");
  given.folder.write("version.yml", kVersion);
  given.folder.write("indented.yml", "    version: '3.8'\n    services:\n      web: {image: shop}\n");
  for (const Names& files : {Names{"stack.yml", "version.yml"}, {"version.yml", "stack.yml"}, {"indented.yml"}})
    CHECK(GivenStack::application(files)["parts"] == GivenStack::application()["parts"]);
}

TEST_CASE("a stack file and a list of nodes in one paste are refused") {
  const GivenStack given("  web: {image: shop}\n");
  const std::string nodes = "$ docker node ls\n" + read_file("nodes.txt");
  const std::string stack = "$ cat stack.yml\n" + read_file("stack.yml");
  for (const std::string& paste : {nodes + stack, stack + nodes})
    for (const std::string command : {"report", "lint"}) {
      const Outcome outcome = run({command, "-"}, paste);
      CHECK(outcome.code == 2);
      CHECK_MESSAGE(has(outcome.out + outcome.err, "in one text"), outcome.out, outcome.err);
    }
}

TEST_CASE("an empty variable does not hide an image") {
  for (const std::string image : {"postgres:${TAG}", "${REGISTRY}/postgres:17", "${NAME}:${TAG:-}"}) {
    const GivenStack given(kWeb + "  db: {image: '" + image + "'}\n");
    given.folder.write("other.env", "NAME=postgres\n");
    CHECK_MESSAGE(node_verdict({"stack.yml", "--env-file", "other.env"}) == "may_stop", image);
  }
  const GivenStack given(kWeb + "  db: {image: '${DB_IMAGE}'}\n");
  given.folder.write("other.env", "OTHER=1\n");
  const std::string condition = "the unknown image of db (${DB_IMAGE}) is not a database or a cluster";
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "only if " + condition));
  const std::string emptied = GivenStack::words({"report", "stack.yml", "--env-file", "other.env"});
  CHECK(has(emptied, "only if - " + condition));
  CHECK(has(emptied, "you fix what `docker stack deploy` refuses (stack-value-refused)"));
  CHECK(has(emptied, "The variable DB_IMAGE is empty"));
}

TEST_CASE("lint gives variables their values, and shows no password") {
  const GivenStack given(
      "  web: {image: 'shop:${TAG:?}', environment: ['DB_PASSWORD=${SECRET}'], deploy: {replicas: '${COUNT}'}}\n");
  given.folder.write("good.env", "TAG=1\nCOUNT=02\nSECRET=sesame{{\n");
  given.folder.write("bad.env", "COUNT=many\n");
  CHECK(run({"lint", "stack.yml", "--env-file", "good.env"}).code == 0);
  CHECK_FALSE(has(GivenStack::words({"lint", "stack.yml", "--env-file", "good.env", "--select", "practice"}),
                  "is in this file"));
  const std::string found = GivenStack::words({"lint", "stack.yml", "--env-file", "bad.env"});
  CHECK(has(found, "the required variable TAG has no value"));
  CHECK(has(found, "services.web.deploy.replicas has to be a whole number"));
}

TEST_CASE("the lint command of a report gives the findings that the report counts") {
  const GivenStack given(
      "  db: {image: 'postgres:17', privileged: true, volumes: ['${DIR}:/var/lib/postgresql/data'],\n"
      "       deploy: {replicas: '${COUNT}'}}\n");
  given.folder.write("more.yml", kVersion + "services: {db: {cap_add: !reset []}}\n");
  given.folder.write("v.env", "DIR=/srv/db\nCOUNT=2\n");
  for (const bool has_settings : {false, true}) {
    if (has_settings) given.folder.write("swarmplan.toml", "[lint]\nignore = [\"all\"]\n");
    for (Names arguments : {Names{"cluster.toml"},
                            {"stack.yml"},
                            {"cluster.toml", "stack.yml", "more.yml"},
                            {"--stack", "a=stack.yml", "--stack", "a=more.yml"}}) {
      arguments.insert(arguments.begin(), {"report", "--details"});
      arguments.insert(arguments.end(), {"--env-file", "v.env"});
      const nlohmann::json findings = GivenStack::json_of(arguments)["findings"];
      Names lint = lint_command_in(run(arguments).out);
      lint.emplace_back("--verbose");
      CHECK(positions_in(findings) == positions_in(GivenStack::json_of(lint)["findings"]));
    }
  }
  given.folder.write("bad.env", "DIR=/srv/db\nCOUNT=many\n");
  CHECK(GivenStack::json_of({"report", "--env-file", "bad.env"})["findings"].size() ==
        GivenStack::json_of({"lint", "--no-config", "--env-file", "bad.env"})["findings"].size());
  given.folder.write("v.env", "DIR=/mnt/nfs/db\nCOUNT=1\n");
  CHECK(lint_command_in(run({"plan", "--env-file", "v.env"}).out) ==
        Names{"lint", "cluster.toml", "--env-file", "v.env"});
}

}  // namespace cli::test::as_deployed_test
