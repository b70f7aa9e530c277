// Whatever `docker stack deploy` would refuse in the stack is reported before printing.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/check_stacks.hpp"

namespace planner::test::judge_stack_test {
namespace {

const std::string layout =
    "[cluster]\nname = \"shop\"\nengine = \"28.5\"\n"
    "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\nc = { managers = 1, workers = 2 }\n";

pipeline::Assessed with_compose(const std::map<std::string, std::string>& files, const std::string& names) {
  model::InputFiles inputs;
  inputs.read = [&](const std::string& path) -> model::FileReading {
    const auto found = files.find(path);
    return found == files.end() ? model::FileReading{{}, "there is no such file"}
                                : model::FileReading{found->second, ""};
  };
  return pipeline::assess(layout + "[stack]\ncompose = " + names + "\n", "cluster.toml", inputs);
}

/// The single finding that stops a stack with a service `web` with these lines, as FILE:LINE:COLUMN RULE.
std::string refused(const std::string& lines) {
  const pipeline::Assessed assessed =
      with_compose({{"c.yml", "services:\n  web:\n    image: web:1\n" + lines}}, "\"c.yml\"");
  if (assessed.compose.size() != 1) return std::to_string(assessed.compose.size()) + " findings";
  const text::Finding& finding = assessed.compose.front();
  return finding.file + ":" + std::to_string(finding.where.line) + ":" + std::to_string(finding.where.column) + " " +
         finding.rule;
}

TEST_CASE("what deploy refuses in a stack from compose files is reported at the compose file's line") {
  CHECK(refused("    ports: [\"80:80\"]\n  api: { image: a, ports: [\"80:80\"] }\n") == "c.yml:5:28 port-clash");
  CHECK(refused("    ports: [\"80:80\"]\n    deploy: { endpoint_mode: dnsrr }\n") == "c.yml:4:13 port-clash");
  CHECK(refused("    deploy: { update_config: { parallelism: -1 } }\n") == "c.yml:4:45 stack-refused");
  CHECK(refused("    deploy: { update_config: { max_failure_ratio: 2 } }\n") == "c.yml:4:51 stack-value-refused");
  CHECK(refused("    deploy: { restart_policy: { condition: always } }\n") == "c.yml:4:44 stack-value-refused");
  CHECK(refused("    healthcheck: { test: [CMD, a], retries: -1 }\n") == "c.yml:4:45 stack-refused");
  CHECK(refused("    ulimits: { nofile: { soft: 5 } }\n") == "c.yml:4:16 stack-refused");
  CHECK(refused("    init: true\n") == "0 findings");
}

TEST_CASE("with several compose files, the one with the mistake is named") {
  const pipeline::Assessed assessed = with_compose({{"a.yml", "services:\n  web: { image: web:1 }\n"},
                                                    {"b.yml", "services:\n  web:\n\n    stop_grace_period: soon\n"}},
                                                   "[\"a.yml\", \"b.yml\"]");
  REQUIRE(assessed.compose.size() == 1);
  CHECK(assessed.compose[0].file == "b.yml");
  CHECK(assessed.compose[0].where.line == 4);
}

TEST_CASE("a mistake in a split service is reported once, at its own line") {
  const pipeline::Assessed assessed = pipeline::assess(
      layout + "[services.web]\nimage = \"Foo Bar\"\nper_zone = 1\n[services.api]\nimage = \"api:1\"\nreplicas = 1\n",
      "cluster.toml");
  REQUIRE(assessed.compose.size() == 1);
  CHECK(assessed.compose[0].rule == "stack-value-refused");
  CHECK(assessed.compose[0].file == "cluster.toml");
  CHECK(assessed.compose[0].where.line == 9);
}

TEST_CASE("a service that deploys but can never run is a finding in the spec, and the stack is still printed") {
  const pipeline::Assessed assessed =
      with_compose({{"c.yml",
                     "services:\n  web:\n    image: web:1\n    deploy:\n      placement:\n"
                     "        constraints: [node.region == eu]\n"}},
                   "\"c.yml\"");
  CHECK(assessed.compose.empty());
  REQUIRE(assessed.report);
  const std::vector<text::Finding>& findings = assessed.report->findings;
  const auto never = std::find_if(findings.begin(), findings.end(),
                                  [](const text::Finding& f) { return f.rule == "constraint-never-met"; });
  REQUIRE(never != findings.end());
  CHECK(never->file == "c.yml");
  CHECK(never->where.line == 6);
}

/// Findings on the compose file, as LINE RULE.
std::vector<std::string> reported(const std::string& lines) {
  const pipeline::Assessed assessed =
      with_compose({{"c.yml", "services:\n  web:\n    image: web:1\n" + lines}}, "\"c.yml\"");
  std::vector<std::string> all;
  if (!assessed.report) return all;
  for (const text::Finding& finding : assessed.report->findings)
    if (finding.file == "c.yml") all.push_back(std::to_string(finding.where.line) + " " + finding.rule);
  return all;
}

using Lines = std::vector<std::string>;

TEST_CASE("warnings on the printed stack are reported at the compose file's line") {
  const std::string pinned = "    deploy:\n      placement:\n        constraints: [node.hostname == fra-a-worker-1]\n";
  CHECK(reported(pinned) == Lines{"6 hostname-pinned"});
  CHECK(reported("    restart: on-failure\n") == Lines{"4 replica-not-replaced"});
  CHECK(reported("    init: true\n").empty());
}

TEST_CASE("an allow comment in the compose file silences only its line") {
  const std::string allow = "    # swarmplan: allow replica-not-replaced because we watch it\n";
  CHECK(reported(allow + "    restart: on-failure:5\n").empty());
  CHECK(reported(allow + "    init: true\n    restart: on-failure\n") == Lines{"6 replica-not-replaced"});
  CHECK(reported("    # swarmplan: allow nothing-like-it because it is not\n    init: true\n") ==
        Lines{"4 allow-unknown-rule"});
  CHECK(reported("    pid: host # swarmplan: allow need-not-kept because it only counts\n").empty());
}

TEST_CASE("a lost setting that a process needs is reported, a key without effect is not") {
  CHECK(reported("    privileged: true\n    devices: [/dev/a:/dev/a]\n    gpus: all\n    pid: host\n    ipc: host\n"
                 "    security_opt: [\"apparmor:unconfined\"]\n") == Lines{"4 need-not-kept", "5 need-not-kept",
                                                                           "6 need-not-kept", "7 need-not-kept",
                                                                           "8 need-not-kept", "9 need-not-kept"});
  CHECK(reported("    ports: [\"127.0.0.1:80:80\"]\n") == Lines{"4 only-port-dropped"});
  CHECK(reported("    networks: { front: { ipv4_address: 10.1.0.2 } }\nnetworks: { front: {} }\n") ==
        Lines{"4 need-not-kept"});
  CHECK(reported("    deploy: { placement: { preferences: [{ spread: engine.labels.zone }] } }\n") ==
        Lines{"4 need-not-kept"});
  CHECK(std::ranges::count(reported("    volumes: [\"/srv:/data:z\"]\n"), "4 need-not-kept") == 1);
  CHECK(std::ranges::count(reported("    volumes: [\"/srv:/data:cached\"]\n"), "4 need-not-kept") == 0);
  CHECK(std::ranges::count(reported("    volumes: [\"data:/data:z\"]\nvolumes: { data: {} }\n"), "4 need-not-kept") ==
        0);
  CHECK(reported("    privileged: false\n    devices: []\n    expose: [80]\n    depends_on: [web]\n").empty());
  CHECK(reported("    build: .\n") == Lines{"4 need-not-kept"});  // its image names no registry
}

TEST_CASE("a service with the Docker socket is reported when the plan holds it to workers") {
  const std::string socket = "    volumes: [\"/var/run/docker.sock:/var/run/docker.sock\"]\n";
  const std::string asks = socket + "    command: [--providers.swarm=true]\n";
  CHECK(std::ranges::count(reported(socket), "4 docker-socket-unpinned") == 1);
  CHECK(std::ranges::count(reported(asks), "2 swarm-asked-on-worker") == 1);
  for (const std::string& line :
       reported(asks + "    deploy: { placement: { constraints: [node.role == manager] } }\n"))
    CHECK_FALSE((line.ends_with("swarm-asked-on-worker") || line.ends_with("docker-socket-unpinned")));
  for (const std::string& line :
       reported(asks + "    deploy: { mode: global, placement: { constraints: [node.labels.role == manager] } }\n"))
    CHECK_FALSE(line.ends_with("swarm-asked-on-worker"));
}

TEST_CASE("placeholder services and plans without a Swarm are not judged") {
  CHECK(pipeline::assess(layout, "cluster.toml").compose.empty());
  pipeline::Assessed assessed = pipeline::assess(layout, "cluster.toml");
  CHECK(pipeline::check_stacks(assessed.report->facts, {}, {}, {}).refused.empty());
}

}  // namespace
}  // namespace planner::test::judge_stack_test
