// Findings that depend on the release of Docker Engine.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "planner/commands/lint/lint.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::engine_rules_test {
namespace {

/// Three zones with a manager and a worker each, and the engines of each zone.
std::string zones(std::string_view a, std::string_view b, std::string_view c, std::string_view more = "") {
  const auto zone = [](std::string_view name, std::string_view engine) {
    return fmt::format("{} = {{ managers = 1, workers = 1{} }}\n", name,
                       engine.empty() ? "" : fmt::format(", engine = \"{}\"", engine));
  };
  return fmt::format("{}[fra]\n{}{}{}", more, zone("a", a), zone("b", b), zone("c", c));
}

std::vector<text::Finding> on(const std::string& spec, const std::string& stack, std::string_view rule) {
  return only(lint::lint({{"cluster.toml", spec}, {"stack.yml", stack}}, {"cluster.toml", "stack.yml"}).findings,
              rule);
}

std::string traefik(std::string_view tag, std::string_view more = "") {
  return fmt::format(
      "version: '3.8'\nservices:\n  t:\n    image: traefik:{}\n    volumes: ['/var/run/docker.sock:/s:ro']\n{}", tag,
      more);
}

TEST_CASE("Traefik before 3.6.1: an error on 29, a warning where nothing is said, silence on 28") {
  constexpr std::string_view rule = "client-too-old-for-engine";
  const std::string managers = "    deploy: {placement: {constraints: [node.role == manager]}}\n";
  const std::vector<text::Finding> found = on(zones("29.0", "29.0", "29.0"), traefik("v3.5.0"), rule);
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::error);
  CHECK(found[0].file == "stack.yml");
  CHECK(found[0].where.line == 4);
  CHECK(found[0].message ==
        "services.t: traefik:v3.5.0 uses version 1.24 of Docker's API, and Docker Engine 29.0 needs 1.44 or later: it "
        "finds "
        "no service, and every request gets 404");
  CHECK(on(zones("", "", ""), traefik("v3.5.0"), rule).at(0).severity == text::Severity::warning);
  CHECK(on(zones("28.5", "28.5", "28.5"), traefik("v3.5.0"), rule).empty());
  CHECK(on(zones("29.0", "29.0", "29.0"), traefik("v3.6.1"), rule).empty());
  CHECK(on(zones("28.5", "28.5", "29.0"), traefik("v3.5.0"), rule).size() == 1);
  // Only where it may run: the workers' engines do not matter to a service on managers.
  const std::string split =
      "[fra]\na = { managers = { count = 3, engine = \"28.5\" }, workers = { count = 2, engine = \"29.0\" } }\n";
  CHECK(on(split, traefik("v3.5.0"), rule).size() == 1);
  CHECK(on(split, traefik("v3.5.0", managers), rule).empty());
}

TEST_CASE("a tag that moves may still run an old release: a warning where the engine is known to refuse it") {
  constexpr std::string_view rule = "client-too-old-for-engine";
  const std::string refusing = zones("29.2.1", "29.2.1", "29.2.1");
  for (const auto& [tag, release] : {std::pair{"v2.11", "2.11.31"},
                                     {"v2", "2.11.31"},
                                     {"v3", "3.6.1"},
                                     {"latest", "3.6.1"}}) {
    const std::vector<text::Finding> found = on(refusing, traefik(tag), rule);
    REQUIRE(found.size() == 1);
    CHECK(found[0].severity == text::Severity::warning);
    CHECK(found[0].help.starts_with(fmt::format("check that this is {} or later", release)));
  }
  for (const char* mended : {"v2.11.31", "v3.7"}) CHECK(on(refusing, traefik(mended), rule).empty());
  CHECK(on(zones("28.5", "28.5", "28.5"), traefik("v2.11"), rule).empty());
  CHECK(on(zones("", "", ""), traefik("v2.11"), rule).empty());
}

TEST_CASE("DOCKER_API_VERSION holds a program to a version that engine 29 refuses") {
  constexpr std::string_view rule = "client-too-old-for-engine";
  const auto agent = [](std::string_view version) {
    return fmt::format(
        "version: '3.8'\nservices:\n  a:\n    image: swarmpit/agent:latest\n    environment: [DOCKER_API_VERSION={}]\n"
        "    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']\n    deploy: {{mode: global}}\n",
        version);
  };
  CHECK(on(zones("29.4", "29.4", "29.4"), agent("1.35"), rule).size() == 1);
  CHECK(on(zones("29.4", "29.4", "29.4"), agent("1.41"), rule).empty());
  CHECK(on(zones("29.1", "29.1", "29.1"), agent("1.41"), rule).size() == 1);
  CHECK(on(zones("29.1", "29.1", "29.1"), agent("${V}"), rule).empty());
  CHECK(on(zones("", "", ""), agent("1.41"), rule).empty());  // the newest engines take it
}

TEST_CASE("an encrypted network between engines that do not understand each other") {
  constexpr std::string_view rule = "encrypted-network-on-engine";
  const std::string stack =
      "version: '3.8'\nservices:\n  s:\n    image: box:1\n    networks: [n]\nnetworks:\n  n:\n    driver_opts: "
      "{encrypted: ''}\n";
  const std::vector<text::Finding> found = on(zones("28.5.2", "28.5.2", "29.2.0"), stack, rule);
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::error);
  CHECK(found[0].where.line == 8);
  CHECK(found[0].help == "upgrade to 29.2.1 or later");
  CHECK(on(zones("28.5.2", "28.5.2", "29.2.1"), stack, rule).empty());
  CHECK(on(zones("29.1", "29.1", "29.1"), stack, rule).empty());    // they understand each other
  CHECK(on(zones("29.2", "29.2", "28.5.2"), stack, rule).empty());  // 29.2.1 or not: unknown
  CHECK(on(zones("20.10.23", "", ""), stack, rule).at(0).severity == text::Severity::warning);
}

TEST_CASE("faulty releases: a warning with the release that fixes it, of specs and dumps") {
  constexpr std::string_view rule = "engine-release-faulty";
  const std::vector<text::Finding> found = only(judge_spec(zones("28.2", "28.5", "28.5")), rule);
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::warning);
  CHECK(found[0].help == "upgrade to 28.3 or later");
  CHECK(found[0].where.line == 2);
  CHECK(only(judge_spec(zones("28.5", "28.5", "28.5")), rule).empty());
  CHECK(only(judge_spec(zones("", "", "")), rule).empty());
  CHECK(only(judge_spec(zones("29.6.2", "29.6.2", "29.6.2")), rule).size() == 2);
  const std::vector<text::Finding> newest = only(judge_spec(zones("29.7.2", "29.7.2", "29.7.2")), rule);
  REQUIRE(newest.size() == 1);
  CHECK(newest[0].severity == text::Severity::warning);
  CHECK(newest[0].help ==
        "upgrade to 29.8 or later; until then docker service update --force for each service whose name is not found");
  // Mixed releases, from a running Swarm.
  const auto node = [](std::string_view name, std::string_view engine) {
    return fmt::format(
        R"({{"ID": "{0}", "Spec": {{"Role": "manager"}}, "Description": {{"Hostname": "{0}", "Engine": {{"EngineVersion": "{1}"}}}}}})",
        name, engine);
  };
  const std::string dump = fmt::format("[{}, {}]", node("a", "28.5.2"), node("b", "29.2.0"));
  const std::vector<text::Finding> mixed = only(judge_file({"nodes.json", dump}), rule);
  REQUIRE(mixed.size() == 2);
  CHECK(mixed[1].message ==
        "engine 29.2.0 on 1 node: encrypted overlay networks carry nothing between such an engine and one of any other "
        "release, such as 28.5.2 on 1 node");
}

TEST_CASE("the fault of 29.8 is a warning, and faults of nearly every release are not reported") {
  constexpr std::string_view rule = "engine-release-faulty";
  const std::vector<text::Finding> found = only(judge_spec(zones("29.8.1", "29.8.1", "29.8.1")), rule);
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::warning);
  CHECK(found[0].help == "upgrade to 29.9 or later; until then call the service by its name on an overlay network");
  for (const char* engine : {"26.1.5", "28.5.2", "29", "29.9.0", "29.10.1"}) {
    CAPTURE(engine);
    CHECK(only(judge_spec(zones(engine, engine, engine)), rule).empty());
  }
}

TEST_CASE("engines that are certainly newer than the facts get one hint") {
  constexpr std::string_view rule = "engine-release-unknown";
  const std::vector<text::Finding> found = only(judge_spec(zones("28.5", "29.10.3", "29.10.3")), rule);
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::info);
  CHECK(found[0].message == "Docker Engine 29.10.3 is newer than 29.10.2, the last release that swarmplan knows");
  CHECK(only(judge_spec(zones("29.11", "30", "30.1")), rule).size() == 1);
  CHECK(only(judge_spec(zones("29", "29.10", "29.10.2")), rule).empty());
  CHECK(only(judge_spec(zones("", "", "")), rule).empty());
}

TEST_CASE("from 29.8 on the routing mesh leaves a port to the program that listens on it") {
  const std::string stack = "version: '3.8'\nservices:\n  git: {image: 'git:1', ports: ['22:22']}\n";
  const auto with = [&](std::string_view engine) {
    return on(zones("29.8", "29.8", engine), stack, "port-taken-from-host").at(0);
  };
  CHECK(with("29.8").message.ends_with("publishes none of the service's ports"));
  CHECK(with("29.8").severity == text::Severity::warning);
  CHECK(with("29.7").message.ends_with("nobody can log in to any node over it"));
  CHECK(with("").message.ends_with("nobody can log in to any node over it"));
}

TEST_CASE("stack files for newer clients than that of the managers") {
  constexpr std::string_view rule = "file-too-new-for-client";
  const auto file = [](std::string_view version, std::string_view mode) {
    return fmt::format("{}services:\n  s:\n    image: box:1\n    deploy: {{mode: {}}}\n", version, mode);
  };
  const auto count = [&](std::string_view engine, std::string_view version, std::string_view mode = "replicated") {
    return on(zones(engine, engine, engine), file(version, mode), rule).size();
  };
  CHECK(count("20.10", "") == 1);
  CHECK(count("20.10", "version: '3.8'\n") == 0);
  CHECK(count("20.10", "version: '3.8'\n", "replicated-job") == 1);
  CHECK(count("26.1", "version: '3.13'\n") == 1);
  CHECK(count("26.1", "version: '3.12'\n") == 0);
  CHECK(count("26.1", "", "replicated-job") == 0);
  CHECK(count("", "version: '3.13'\n") == 0);
}

TEST_CASE("generic resources are rejected before 25.0.3") {
  const auto count = [](const std::string& engine) {
    const std::string spec = "[cluster]\nengine = \"" + engine +
                             "\"\n[fra]\na = { managers = 1, workers = { count = 1, generic = { gpu = 2 } } }\n"
                             "[services.t]\nreplicas = 1\nimage = \"a:1\"\nreserve = { generic = { gpu = 1 } }\n";
    return only(judge_spec(spec), "generic-resource-on-old-engine").size();
  };
  for (const char* engine : {"20.10", "23.0.2", "24.0.9", "25.0.2"}) CHECK_MESSAGE(count(engine) == 1, engine);
  CHECK(count("25.0.3") == 0);
}

TEST_CASE("a spec's own services are judged for its engines") {
  const std::string spec = "[cluster]\nengine = \"29.0\"\n" + zones("", "", "") +
                           "[services.t]\nreplicas = 1\nimage = \"traefik:v3.5\"\non = \"manager\"\ncommand = "
                           "[\"--providers.swarm\"]\nvolumes = "
                           "[\"/var/run/docker.sock:/var/run/docker.sock\"]\n";
  const std::vector<text::Finding> found = only(judge_spec(spec), "client-too-old-for-engine");
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::error);
}

}  // namespace
}  // namespace planner::test::engine_rules_test
