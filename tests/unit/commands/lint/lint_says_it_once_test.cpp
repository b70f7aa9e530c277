// The text of lint repeats nothing, and does not object to what a report advises.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::lint_says_it_once_test {
namespace {

int count_of(const std::string& text, const std::string& part) {
  int count = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

std::string linted() { return GivenStack::words({"lint", "stack.yml"}); }

}  // namespace

TEST_CASE("services with one mistake get one finding, which names them and their positions") {
  const GivenStack given(
      "  one: {image: x, deploy: &run {replicas: 2, restart_policy: {condition: on-failure}}}\n"
      "  two: {image: x, deploy: *run}\n  three: {image: x, deploy: *run}\n"
      "  four: {image: x, deploy: {replicas: 2, restart_policy: {condition: on-failure}}}\n");
  const std::string text = linted();
  CHECK(count_of(text, "warning:") == 1);
  CHECK(count_of(text, "fix:") == 1);
  CHECK(has(text, " the same for two, three and four "));
  CHECK(count_of(text, "stack.yml:") == 2);
  CHECK(text.ends_with(" 1 warning "));
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "1 warning"));
  const nlohmann::json json = GivenStack::json_of({"lint", "stack.yml"});
  REQUIRE(json["findings"].size() == 1);
  CHECK(json["summary"]["warning"] == 1);
  REQUIRE(json["findings"][0]["also"].size() == 3);
  CHECK(json["findings"][0]["also"][2]["place"] == "four");
  CHECK(has(GivenStack::words({"lint", "stack.yml", "--format", "markdown"}), "lint: 1 finding "));
  CHECK(count_of(GivenStack::words({"lint", "stack.yml", "--format", "github"}), "::warning") == 4);
}

TEST_CASE("the first line of a long message says what is wrong") {
  const GivenStack given("  app: {image: x, volumes: ['./data-of-app:/d']}\n");
  CHECK(has(linted(),
            "services.app mounts ./data-of-app: a mounted path of the node, for a service that may run on several "
            "nodes [path-on-each-node]"));
}

TEST_CASE("a joined finding says what differs at each position, and hints come last") {
  const GivenStack given(
      "  one: {image: x, depends_on: [two]}\n  two: {image: x, volumes: ['data2:/d']}\n"
      "  three: {image: x, volumes: ['data3:/d']}\n");
  const std::string text = GivenStack::words({"lint", "stack.yml", "--verbose"});
  CHECK(has(text, "services.two has the local volume data2: "));
  CHECK(has(text, ": services.three has the local volume data3 fix: "));
  CHECK(count_of(text, "fix:") == 2);
  CHECK(text.find("[stack-key-ignored]") > text.rfind("[volume-left-behind]"));
}

TEST_CASE("mistakes of one rule with different fixes stay apart") {
  const GivenStack given("  one: {image: x, mem_limit: 1g, cpus: 1}\n");
  CHECK(count_of(linted(), "[stack-key-refused]") == 2);
  CHECK(has(linted(), "2 errors"));
}

TEST_CASE("the restart policies of a file are one finding, with each consequence and each fix once") {
  const GivenStack given(
      "  one: {image: x, deploy: {replicas: 2, restart_policy: {condition: on-failure, max_attempts: 3}}}\n"
      "  two: {image: x, deploy: {restart_policy: {max_attempts: 5}}}\n"
      "  three: {image: x, deploy: {replicas: 2, restart_policy: {condition: none}}}\n");
  const std::string text = linted();
  CHECK(text.ends_with(" 1 warning "));
  for (const char* once : {"exit with code 0", "uses up an attempt", "its slot stays empty", "condition to any",
                           "Also remove max_attempts", "services.two is restarted at most 5 times"})
    CHECK_MESSAGE(count_of(text, once) == 1, once);
  CHECK(GivenStack::json_of({"lint", "stack.yml"})["findings"][0]["also"].size() == 3);
  CHECK(count_of(GivenStack::words({"lint", "stack.yml", "--format", "github"}), "::warning") == 4);
}

TEST_CASE("a baseline and a comment cover one key of a restart policy, and leave the other") {
  const std::string head = "  one:\n    image: x\n    deploy:\n      restart_policy:\n        condition: on-failure";
  const auto check_only_attempts = [](const std::string& text) {
    CHECK(has(text, "fix: remove max_attempts"));
    CHECK_FALSE(has(text, "only on failure"));
  };
  const GivenStack given(head + "\n");
  REQUIRE(run({"lint", "stack.yml", "--write-baseline", "known.txt"}).code == 0);
  const std::string attempts = "\n        delay: 5s\n        max_attempts: 3\n";
  given.folder.write("stack.yml", "services:\n" + head + attempts);
  check_only_attempts(GivenStack::words({"lint", "stack.yml", "--baseline", "known.txt"}));
  given.folder.write("stack.yml",
                     "services:\n" + head + "  # swarmplan: allow replica-not-replaced because it may end" + attempts);
  check_only_attempts(linted());
}

TEST_CASE("each file has its own findings") {
  const std::string service = "  one: {image: x, deploy: {restart_policy: {condition: on-failure}}}\n";
  const GivenStack given(service);
  given.folder.write("other.yml", "services:\n" + service);
  CHECK(GivenStack::json_of({"lint", "stack.yml", "other.yml"})["findings"].size() == 2);
}

TEST_CASE("a merge key that is written twice in several services is one error") {
  const GivenStack given(
      "  one: {image: x, environment: &a {A: a}, labels: &b {B: b}}\n"
      "  two: {image: x, environment: {<<: *a, <<: *b}}\n  three: {image: x, environment: {<<: *a, <<: *b}}\n");
  for (const char* file : {"stack.yml", "cluster.toml"}) {
    const std::string text = GivenStack::words({"lint", file});
    CHECK(has(text, "; the same in 1 more place ["));
    CHECK(has(text, "fix: merge both anchors with one key"));
    CHECK(has(text, " 1 error"));
  }
}

TEST_CASE("a required variable that several services lack is one error") {
  const GivenStack given(
      "  one: {image: x, environment: {A: '${TOKEN?set it}'}}\n  two: {image: x, environment: {A: '${TOKEN?set "
      "it}'}}\n");
  given.folder.write("other.env", "OTHER=1\n");
  CHECK(GivenStack::json_of({"lint", "stack.yml", "--env-file", "other.env"})["summary"]["error"] == 1);
  // With a spec, the shell that deploys may still set it.
  CHECK(GivenStack::json_of({"lint", "cluster.toml", "--env-file", "other.env"})["summary"]["error"] == 0);
}

TEST_CASE("a comment allows one of the joined services, wherever it stands") {
  const Names names{"one", "two", "three"};
  for (const std::string& allowed : names) {
    std::string services;
    for (const std::string& name : names) {
      if (name == allowed) services += "  # swarmplan: allow replica-not-replaced because it may end\n";
      services += "  " + name + ": {image: x, deploy: {restart_policy: {condition: on-failure}}}\n";
    }
    const GivenStack given(services);
    const nlohmann::json json = GivenStack::json_of({"lint", "stack.yml"});
    REQUIRE(json["findings"].size() == 1);
    CHECK(json["findings"][0]["also"].size() == 1);
    CHECK_FALSE(has(json["findings"].dump(), "services." + allowed));
    CHECK(json["summary"]["allowed"] == 1);
  }
}

TEST_CASE("a baseline lists each position of a joined finding, and minor hints") {
  const GivenStack given(
      "  one: {image: x, depends_on: [two], volumes: ['data1:/d']}\n  two: {image: x, volumes: ['data2:/d']}\n");
  const std::string others =
      "stack-key-ignored\tstack.yml\tservices.one.depends_on\n"
      "volume-left-behind\tstack.yml\tservices.one.volumes.data1:/d\n";
  given.folder.write("all.txt", others + "volume-left-behind\tstack.yml\tservices.two.volumes.data2:/d\n");
  CHECK(run({"lint", "stack.yml", "--baseline", "all.txt", "--strict-baseline", "--fail-on", "info"}).code == 0);
  CHECK(run({"lint", "stack.yml", "--baseline", "all.txt", "--strict-baseline"}).code == 0);
  given.folder.write("some.txt", others);
  const nlohmann::json fresh = GivenStack::json_of({"lint", "stack.yml", "--baseline", "some.txt"})["findings"];
  REQUIRE(fresh.size() == 1);
  CHECK(fresh[0]["place"] == "two");
  CHECK_FALSE(fresh[0].contains("also"));
}

TEST_CASE("--fix changes every position of a joined finding") {
  const GivenStack given("  one: {image: x, environment: {A: 5$}}\n  two: {image: x, environment: {A: 5$}}\n");
  REQUIRE(has(linted(), " 1 error"));
  CHECK(run({"lint", "stack.yml", "--fix"}).code == 0);
  CHECK(has(linted(), "no findings"));
}

TEST_CASE("minor hints are counted, and listed on request") {
  const GivenStack given("  one: {image: x, depends_on: [two]}\n  two: {image: x}\n");
  CHECK(run({"lint", "stack.yml"}).out == "no findings\n--verbose lists 1 minor finding.\n");
  for (const char* option : {"--verbose", "--fail-on=info", "--select=stack-key-ignored", "--select=all",
                             "--severity=stack-key-ignored=warning"})
    CHECK_MESSAGE(has(run({"lint", "stack.yml", option}).out, "[stack-key-ignored]"), option);
  CHECK(run({"lint", "stack.yml", "--fail-on", "info"}).code == 1);
}

TEST_CASE("the formats for programs have the minor hints, also beside a text that only counts them") {
  const GivenStack given("  one: {image: x, depends_on: [two]}\n  two: {image: x}\n");
  for (const char* format : {"json", "sarif", "junit", "checkstyle", "github", "gitlab"})
    CHECK_MESSAGE(has(run({"lint", "stack.yml", "--format", format}).out, "depends_on"), format);
  CHECK(GivenStack::json_of({"lint", "stack.yml"})["summary"]["info"] == 1);
  CHECK(run({"lint", "stack.yml", "--format", "markdown"}).out == "swarmplan lint: no findings\n");
  const Outcome both = run({"lint", "stack.yml", "--format", "text", "--format", "json=lint.json"});
  CHECK(both.code == 0);
  CHECK(both.out == "no findings\n--verbose lists 1 minor finding.\n");
  CHECK(has(read_file("lint.json"), "depends_on"));
}

TEST_CASE("a service with data that is pinned to its node has no finding") {
  for (const char* keys :
       {"image: postgres, environment: [POSTGRES_PASSWORD=x], volumes: ['data:/var/lib/postgresql']",
        "image: x, volumes: ['data:/d']", "image: x, volumes: ['/srv/d:/d:ro']",
        "image: postgres, environment: [POSTGRES_PASSWORD=x], volumes: ['/mnt/nfs/db:/var/lib/postgresql']"})
    for (const char* pin : {"node.hostname == big", "node.labels.db == true", "node.labels.role == db"}) {
      const std::string service =
          fmt::format("  one: {{{}, deploy: {{placement: {{constraints: [{}]}}}}}}\n", keys, pin);
      const GivenStack given(service);
      CHECK_MESSAGE(has(linted(), "no findings"), service);
    }
}

TEST_CASE("a pin without data, an id and a label of many nodes are still reported") {
  const std::vector<std::tuple<std::string, std::string, std::string>> cases{
      {"image: x", "node.hostname == big", "[hostname-pinned]"},
      {"image: x, volumes: ['/mnt/nfs/uploads:/uploads']", "node.hostname == big", "[hostname-pinned]"},
      {"image: postgres", "node.id == a1b2", "[hostname-pinned]"},
      {"image: x, volumes: ['data:/d']", "node.labels.role == worker", "[volume-left-behind]"}};
  for (const auto& [keys, pin, rule] : cases) {
    const std::string service = fmt::format("  one: {{{}, deploy: {{placement: {{constraints: [{}]}}}}}}\n", keys, pin);
    const GivenStack given(service);
    CHECK_MESSAGE(has(linted(), rule), service);
  }
}

TEST_CASE("only a program that must write alone is told to stay on one node") {
  const auto of = [](const std::string& keys) {
    const GivenStack given("  one: {" + keys + "}\n");
    return linted();
  };
  CHECK(has(of("image: x, volumes: ['/mnt/nfs/shop:/app/media']"), "no findings"));
  const std::string unknown = of("image: x, volumes: ['/mnt/nfs/shop:/data']");
  CHECK(has(unknown, "[single-writer-runs-twice]"));
  CHECK_FALSE(has(unknown, "Pinning"));
  CHECK(has(of("image: mysql, volumes: ['/mnt/nfs/db:/var/lib/mysql']"), "Pinning it to one node"));
}

}  // namespace cli::test::lint_says_it_once_test
