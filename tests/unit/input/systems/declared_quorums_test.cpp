// These tests check how [quorums] in a spec is read, what it overrides, and which errors it can cause.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "planner/commands/pipeline/assess.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::declared_quorums_test {
namespace {

constexpr std::string_view kZones = R"([eu]
a = { managers = 1, workers = 2 }
b = { managers = 1, nodes = [{ hostname = "db-3", role = "worker" }] }
)";
constexpr std::string_view kInSpec = R"([services.etcd]
image = "etcd"
replicas = 3
command = ["etcd", "--discovery-srv=example.org"]
[services.agent]
image = "agent"
global = true
)";
constexpr std::string_view kInFile = "[stack]\ncompose = \"stack.yml\"\n";
constexpr text::SourceFile kFiles[] = {{"stack.yml", R"(services:
  agent: {image: agent, deploy: {mode: global}}
  etcd: {image: etcd, command: etcd --discovery-srv=example.org, deploy: {replicas: 3}}
)"}};

pipeline::Opened open(const std::string& quorums, std::string_view services, std::string_view zones = kZones) {
  return pipeline::open_layout(fmt::format("{}\n{}{}", quorums, zones, services), "cluster.toml",
                               input_files_of(kFiles));
}

std::string error_of(const std::string& keys, std::string_view services) {
  const pipeline::Opened opened = open("[quorums.q]\n" + keys, services);
  if (opened.cluster) return "";
  REQUIRE(opened.errors.size() == 1);
  CHECK(opened.errors[0].file == "cluster.toml");
  return fmt::format("{}: {}", opened.errors[0].where.line, opened.errors[0].message);
}

}  // namespace

TEST_CASE("a mistake in a quorum is an error at its line, wherever the services are defined") {
  for (const std::string_view services : {kInSpec, kInFile}) {
    CAPTURE(services);
    CHECK(error_of("services = [\n\"etdc\"]", services) ==
          "3: quorums.q.services: there is no service etdc; did you mean etcd?");
    CHECK(error_of("services = [\"etcd\",\n\"etcd\"]", services) == "3: quorums.q.services names etcd twice");
    CHECK(error_of("members = [\"db-4\"]", services).starts_with("2: quorums.q.members: there is no db-4"));
    CHECK(error_of("members = [\"eu.a:worker\"]", services).starts_with("2: quorums.q.members: eu.a:worker is not a"));
    CHECK(error_of("needs = 1", services) == "1: quorums.q has no members");
    CHECK(error_of("services = \"etcd\"\nneeds = 0", services).starts_with("3: "));
    CHECK(error_of("services = \"etcd\"\nneeds = 4", services) ==
          "3: quorums.q.needs is 4, but the quorum has only 3 members");
    CHECK(error_of("services = \"etcd\"\nmembers = [\"eu.a\"]\nneeds = 4", services) == "");
    CHECK(error_of("services = \"agent\"\nneeds = 3", services) == "");
    CHECK(error_of("services = \"agent\"\nneeds = 6", services).starts_with("3: quorums.q.needs is 6"));
  }
}

TEST_CASE("a quorum is assumed at the line of its service, unless one is declared") {
  const model::Cluster cluster = open("", kInFile).cluster.value();
  REQUIRE(cluster.quorums.size() == 1);
  CHECK(cluster.quorums[0].id == "etcd");
  CHECK(cluster.quorums[0].assumed);
  CHECK(cluster.quorums[0].evidence == "the image etcd and its setting --discovery-srv");
  CHECK(cluster.quorums[0].file == "stack.yml");
  CHECK(cluster.quorums[0].where.line == 3);
  for (const std::string_view services : {kInSpec, kInFile}) {
    const model::Cluster declared = open("[quorums.q]\nservices = \"etcd\"\nneeds = 1", services).cluster.value();
    REQUIRE(declared.quorums.size() == 1);
    CHECK(!declared.quorums[0].assumed);
    CHECK(declared.quorums[0].system == "etcd");
    CHECK(declared.quorums[0].needs == 1);
  }
}

TEST_CASE("a decentralized spec has the declared quorums only") {
  const model::Cluster cluster =
      open("[quorums.db]\nmembers = [\"eu.a\", \"eu.a\", \"h\"]", kInFile,
           "[eu]\na = { services = 2 }\nb.nodes = [{ hostname = \"h\", role = \"service\" }]\n")
          .cluster.value();
  REQUIRE(cluster.quorums.size() == 1);
  REQUIRE(cluster.quorums[0].members.size() == 3);
  CHECK(cluster.topology.places[cluster.quorums[0].members[1].place.value()].id == "eu.a");
  CHECK(cluster.topology.nodes[cluster.quorums[0].members[2].node.value()].id == "h");
}

}  // namespace planner::test::declared_quorums_test
