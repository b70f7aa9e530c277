// A stack file on the layout of a spec: findings, their lines, and no duplicates.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>

#include "planner/commands/lint/lint.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::stack_on_layout_test {
namespace {

using Lines = std::vector<std::string>;

/// Three zones of two workers with 4 CPUs, 8 GiB and, in a, an SSD; managers are drained.
std::string three_zones(const std::string& before = "", const std::string& size = ", cpus = 4, memory = \"8GiB\"") {
  std::string text = before;
  for (const char zone : {'a', 'b', 'c'})
    text += fmt::format("[fra.{}]\nmanagers = 1\nworkers = {{ count = 2{}{} }}\n", zone, size,
                        zone == 'a' ? ", labels = { disk = \"ssd\" }" : "");
  return text;
}

std::vector<text::Finding> findings_of(const std::string& spec, const std::string& stack) {
  std::vector<text::Finding> findings =
      lint::lint({{"cluster.toml", spec}, {"stack.yml", stack}}, {"cluster.toml", "stack.yml"}).findings;
  std::erase_if(findings, [](const text::Finding& finding) { return finding.file != "stack.yml"; });
  return findings;
}

/// Findings on the stack file: "9 error replicas-do-not-fit: …".
Lines reported(const std::string& spec, const std::string& stack) {
  Lines lines;
  for (const text::Finding& finding : findings_of(spec, stack))
    lines.push_back(fmt::format("{} {} {}: {}", finding.where.line, text::name_of(finding.severity), finding.rule,
                                finding.message));
  return lines;
}

/// One service, api, with `deploy` on line 5 and its keys from line 6 on.
std::string api(const std::string& deploy, const std::string& more = "") {
  return fmt::format("version: \"3.8\"\nservices:\n  api:\n    image: box:1\n    deploy:\n{}{}", deploy, more);
}

std::string reserving(const std::string& replicas, const std::string& reservations) {
  return api(fmt::format("      replicas: {}\n      resources: {{reservations: {{{}}}}}\n", replicas, reservations));
}

std::string constrained(const std::string& list, const std::string& more = "") {
  return api("      placement:\n        constraints:\n" + list + more);
}

TEST_CASE("more replicas than fit, by CPU, memory and generic resources: reported at the line of replicas") {
  CHECK(reported(three_zones(), reserving("13", "cpus: '2'")) ==
        Lines{"6 error replicas-do-not-fit: 13 replicas of api need nodes with 2 CPUs free, but fra.a, fra.b and fra.c "
              "have room for only 12; the rest stays pending"});
  CHECK(reported(three_zones(), reserving("13", "cpus: 4/2"))[0].find("with 2 CPUs free") != std::string::npos);
  CHECK(reported(three_zones(), reserving("7", "memory: 5G"))[0].find(
            "with 5 GiB free, but fra.a, fra.b and fra.c have room for only 6") != std::string::npos);
  const std::string pieces = "generic_resources: [{discrete_resource_spec: {kind: gpu, value: 1}}]";
  CHECK(reported(three_zones(), reserving("1", pieces))[0].find("with 1 gpu free, but there is none") !=
        std::string::npos);
  CHECK(reported(three_zones("", ", generic = { gpu = 1 }"), reserving("4", pieces)).empty());
}

TEST_CASE("variables count with their defaults, limits never, jobs wait for each other, sizes may be unknown") {
  CHECK(reported(three_zones(), reserving("${N:-13}", "cpus: '${C:-2}'")).size() == 1);
  CHECK(reported(three_zones(), reserving("${N}", "cpus: '2'")).empty());
  CHECK(reported(three_zones(), reserving("100", "cpus: '${C}'")).empty());
  CHECK(reported(three_zones(), api("      replicas: 100\n      resources: {limits: {cpus: '2'}}\n")).empty());
  const std::string job =
      api("      mode: replicated-job\n      replicas: 100\n      resources: {reservations: {cpus: '2'}}\n");
  const std::vector<text::Finding> on_job = findings_of(three_zones(), job);
  REQUIRE(on_job.size() == 1);
  CHECK(on_job.front().rule == "job-may-run-twice");
  CHECK(reported(three_zones("", ""), reserving("100", "cpus: '2'")).empty());
}

TEST_CASE("replicas that do not fit after the loss of a zone: a warning, or the missed goal") {
  const std::string stack = reserving("12", "cpus: '2'");
  CHECK(reported(three_zones(), stack) ==
        Lines{"6 warning replicas-do-not-fit-after-loss: after the loss of fra.a (or of any one of 2 other zones), "
              "12 replicas "
              "of api need nodes with 2 CPUs free, but fra.b and fra.c have room for only 8"});
  CHECK(reported(three_zones("[goals]\ncapacity = { zone = 1 }\n"), stack) ==
        Lines{"6 error capacity-goal-missed: the goal of room for every task after the loss of 1 zone is missed: "
              "without fra.a "
              "12 replicas of api need nodes with 2 CPUs free, but fra.b and fra.c have room for only 8"});
  CHECK(reported(three_zones("[goals]\ncapacity = { zone = 1 }\n"), reserving("8", "cpus: '2'")).empty());
}

TEST_CASE("max_replicas_per_node and host ports limit too, and two services may compete for the same room") {
  CHECK(reported(three_zones(), api("      replicas: 7\n      placement: {max_replicas_per_node: 1}\n")) ==
        Lines{"6 error replicas-do-not-fit: 7 replicas of api need a node each, but fra.a, fra.b and fra.c "
              "have room for only 6; the rest stays pending"});
  const std::string port = "    ports: [{target: 80, published: 80, mode: host}]\n";
  CHECK(reported(three_zones(), api("      replicas: 7\n", port))[0].find("port 80/tcp free") != std::string::npos);
  const std::string other =
      "  web:\n    image: box:1\n    deploy: {replicas: 6, resources: {reservations: {cpus: '3'}}}\n";
  const Lines both =
      reported(three_zones(), api("      replicas: 6\n      resources: {reservations: {cpus: '3'}}\n", other));
  REQUIRE(both.size() == 1);
  CHECK(both[0].find("error replicas-do-not-fit: ") != std::string::npos);
}

TEST_CASE("start-first: with a layout the free room is known, and one rule reports it") {
  const std::string port = "    ports: [{target: 80, published: 80, mode: host}]\n";
  const auto about = [&](const std::string& spec, int replicas) {
    Lines lines = reported(
        spec, api(fmt::format("      replicas: {}\n      update_config: {{order: start-first}}\n", replicas), port));
    std::erase_if(lines, [](const std::string& line) { return line.find("start-first") == std::string::npos; });
    return lines;
  };
  REQUIRE(about(three_zones(), 6).size() == 1);
  CHECK(about(three_zones(), 6)[0].find("6 error start-first-deadlock: an update of api never ends") == 0);
  REQUIRE(about(three_zones(), 4).size() == 1);
  CHECK(about(three_zones(), 4)[0].find("6 warning start-first-deadlock: after the loss of fra.a") == 0);
  CHECK(about(three_zones(), 3).empty());
  const std::string two_zones = "[fra.a]\nmanagers = 2\nworkers = 2\n[fra.b]\nmanagers = 1\nworkers = 2\n";
  REQUIRE(about(two_zones, 2).size() == 1);
  CHECK(about(two_zones, 2)[0].find("6 warning start-first-deadlock: after the loss of fra.a") == 0);
  REQUIRE(about("no spec", 3).size() == 1);  // not judged on a layout
  CHECK(about("no spec", 3)[0].find("7 warning start-first-blocked: services.api publishes port 80 in host mode") == 0);
  const Lines one_a_node = reported("no spec", api("      placement: {max_replicas_per_node: 1}\n"
                                                   "      update_config: {order: start-first}\n"));
  REQUIRE(one_a_node.size() == 1);
  CHECK(one_a_node[0].find("start-first-blocked: services.api allows 1 replica on a node") != std::string::npos);
  const std::string unknown =
      constrained("          - node.labels.a == $A\n", "      update_config: {order: start-first}\n" + port);
  CHECK(reported(three_zones(), unknown)[0].find("start-first-blocked") != std::string::npos);
}

TEST_CASE("constraints that no node satisfies, each reported by one rule at the line of the constraint") {
  CHECK(
      reported(three_zones(), constrained("          - node.role == worker\n          - node.labels.disk == nvme\n")) ==
      Lines{"9 error label-missing: services.api asks for node.labels.disk == nvme, a label that no node of the Swarm "
            "has: its tasks stay pending forever"});
  CHECK(reported(three_zones(),
                 constrained("          - node.platform.os == linux\n          - node.hostname == fra-9\n"))[0]
            .find("9 error stack-unplaceable: services.api: no node of the layout meets node.hostname == fra-9") == 0);
  CHECK(reported(three_zones("", ", arch = \"amd64\""), constrained("          - node.platform.arch == aarch64\n"))[0]
            .find("error stack-unplaceable") != std::string::npos);
  CHECK(reported(three_zones(), constrained("          - node.role == manager\n"))[0].find(
            "error stack-unplaceable: services.api: only drained nodes meet its constraints") != std::string::npos);
  CHECK(
      reported(three_zones(),
               constrained("          - node.labels.disk == ssd\n          - node.labels.zone == fra.b\n")) ==
      Lines{"8 error stack-unplaceable: services.api: no node of the layout meets all of its constraints, though each "
            "is met by some: its tasks stay pending forever"});
  CHECK(reported(three_zones(), constrained("          - node.region == eu\n"))[0].find("constraint-never-met") !=
        std::string::npos);
  CHECK(reported(three_zones(), constrained("          - node.region == eu\n")).size() == 1);
  CHECK(reported(three_zones(),
                 constrained("          - node.labels.zone == fra.a\n          - node.labels.zone == fra.b\n"))
            .size() == 1);
  CHECK(reported(three_zones(), constrained("          - node.labels.disk == $DISK\n")).empty());
}

TEST_CASE("constraints that no node satisfies after one loss: of a node, a zone, a region, a declared domain") {
  const std::string ssd = constrained("          - node.labels.disk == ssd\n");
  CHECK(reported(three_zones(), ssd) ==
        Lines{"8 warning stack-unplaceable: services.api may run on 2 nodes of the layout, all in fra.a: losing fra.a "
              "leaves it no node"});
  const std::string one =
      "[fra.a]\nmanagers = 3\nworkers = 2\nnodes = [ { hostname = \"big\", role = \"worker\", labels = { disk = "
      "\"ssd\" } } ]\n";
  CHECK(reported(one, ssd) == Lines{"8 warning stack-unplaceable: services.api may run on big alone: losing that node "
                                    "leaves it no node"});
  const std::string region = three_zones() + "[ber.a]\nworkers = 2\n";
  CHECK(reported(region, constrained("          - node.labels.region == fra\n"))[0].find(
            "all in fra: losing fra leaves") != std::string::npos);
  const std::string provider =
      "[domains.provider]\nacme = [\"fra.a\", \"fra.b\"]\n" + three_zones() + "[ber.a]\nworkers = 2\n";
  CHECK(reported(provider,
                 constrained("          - node.labels.region == fra\n          - node.labels.zone != fra.c\n"))[0]
            .find("all in fra: losing fra") != std::string::npos);  // the region contains them too and is reported
  const std::string across = "[domains.provider]\nacme = [\"fra.a\", \"ber.a\"]\n" + three_zones() +
                             "[ber.a]\nworkers = { count = 1, labels = { disk = \"ssd\" } }\n";
  CHECK(reported(across, ssd)[0].find("on 3 nodes of the layout, all in provider.acme: losing provider.acme leaves") !=
        std::string::npos);
  CHECK(reported(three_zones(), constrained("          - node.labels.zone != fra.a\n")).empty());
  const Lines global =
      reported(three_zones(), constrained("          - node.labels.disk == ssd\n", "      mode: global\n"));
  REQUIRE(global.size() == 1);
  CHECK(global[0].find("application-lost-with-domain: losing fra.a stops api") != std::string::npos);
}

TEST_CASE("a pinned host name is reported once, with a layout too") {
  CHECK(reported(three_zones(), constrained("          - node.hostname == fra-a-worker-1\n")) ==
        Lines{"8 warning hostname-pinned: services.api runs only on fra-a-worker-1: the service is lost with that "
              "node, and a machine that replaces it needs the same name"});
}

TEST_CASE("services in one place each that share a name survive together") {
  const auto piece = [](char zone, const std::string& alias) {
    return fmt::format(
        "  api-{0}:\n    image: box:1\n    networks: {{default: {{aliases: [{1}]}}}}\n    deploy: "
        "{{replicas: 3, resources: {{reservations: {{cpus: '2'}}}}, placement: {{constraints: "
        "[node.labels.zone == fra.{0}]}}}}\n",
        zone, alias);
  };
  const std::string head = "version: \"3.8\"\nservices:\n";
  const std::string goal = "[goals]\ncapacity = { zone = 1 }\n";
  CHECK(reported(three_zones(goal), head + piece('a', "api") + piece('b', "api")).empty());
  CHECK(reported(three_zones(), head + piece('a', "api") + piece('b', "other")).size() == 2);
  CHECK(reported(three_zones(), head + piece('a', "api")).size() == 1);
  std::string apart = piece('a', "api") + piece('b', "api");
  apart.replace(apart.rfind("default"), 7, "other");  // network
  CHECK(reported(three_zones(), head + apart + "networks: {other: }\n").size() == 2);
}

TEST_CASE("a spread over a label that some nodes lack, at its line") {
  const std::string stack = api("      placement:\n        preferences:\n          - spread: node.labels.disk\n");
  const Lines lines = reported(three_zones(), stack);
  REQUIRE(lines.size() == 1);
  CHECK(lines[0].find("8 error label-missing: services.api spreads over node.labels.disk, which 7 of 9 nodes of the "
                      "Swarm lack") == 0);
  CHECK(reported(three_zones(), api("      placement:\n        preferences:\n          - spread: node.labels.zone\n"))
            .empty());
}

TEST_CASE("a spread over a label that a constraint asks for is no missing label, whatever the value") {
  for (const std::string value : {"ssd", "${DISK}"}) {
    const std::string stack = api("      placement:\n        constraints: ['node.labels.disk == " + value +
                                  "']\n        preferences:\n          - spread: node.labels.disk\n");
    for (const std::string& line : reported(three_zones(), stack))
      CHECK_MESSAGE(line.find("label-missing") == std::string::npos, line);
  }
}

TEST_CASE("a local volume of a service that may move on this layout; not if only one node can run it") {
  const std::string volume = "    volumes: ['data:/d']\nvolumes:\n  data:\n";
  const Lines moves = reported(three_zones(), constrained("          - node.labels.disk == ssd\n", volume));
  REQUIRE(moves.size() == 2);  // both in one zone
  CHECK(moves[1].find("9 error volume-left-behind: services.api has data in the volume data") == 0);
  const Lines stays = reported(three_zones(), constrained("          - node.hostname == fra-a-worker-1\n", volume));
  REQUIRE(stays.size() == 1);
  CHECK(stays[0].find("application-lost-with-domain") != std::string::npos);
}

TEST_CASE("a CPU limit above the CPUs of every node") {
  const std::string sized = three_zones("", ", cpus = 2"), unsized = three_zones("", "");
  const auto limited = [](const std::string& cpus) {
    return api("      placement: {constraints: [node.role == worker]}\n      resources: {limits: {cpus: '" + cpus +
               "'}}\n");
  };
  const Lines above = reported(sized, limited("4"));
  REQUIRE(above.size() == 1);
  CHECK(
      above[0].find("error stack-unplaceable: services.api has a limit of 4 CPUs, and the nodes that may run it have 2 "
                    "at most") != std::string::npos);
  CHECK(reported(sized, limited("2")).empty());
  CHECK(reported(unsized, limited("4")).empty());
  const std::string service = "[services.api]\nimage = \"box:1\"\nreplicas = 1\nlimit = { cpus = 4 }\n";
  CHECK(only(judge_spec(sized + service), "service-unplaceable").size() == 1);
  CHECK(only(judge_spec(unsized + service), "service-unplaceable").empty());
}

TEST_CASE("networks with a larger MTU than the links: explicit ones, the default one, external ones") {
  const std::string spec = "[network]\nmtu = 1400\n" + three_zones();
  const auto with = [&](const std::string& networks) {
    return reported(
        spec, "version: \"3.8\"\nservices: {s: {image: box, networks: [net]}}\nnetworks: {net: " + networks + "}\n");
  };
  const std::string head = "3 warning network-mtu-too-large: networks.net needs an MTU of ";
  REQUIRE(with("").size() == 1);
  CHECK(with("")[0].find(head + "1500 bytes") == 0);
  CHECK(with("{driver_opts: {com.docker.network.driver.mtu: 1450}}")[0].find(head + "1450 bytes") == 0);
  CHECK(with("{driver_opts: {com.docker.network.driver.mtu: '1400'}}").empty());
  CHECK(with("{driver_opts: {com.docker.network.driver.mtu: '${MTU}'}}").empty());
  CHECK(with("{external: true}").size() == 1);
  CHECK(reported(spec, "services: {s: {image: box}}\n")[0].find("1 warning network-mtu-too-large: networks.default") ==
        0);
  CHECK(reported(three_zones(), "services: {s: {image: box}}\n").empty());
}

TEST_CASE("several specs: the stack is judged on none of them") {
  const text::Sources sources{
      {"a.toml", three_zones()}, {"b.toml", three_zones()}, {"s.yml", reserving("100", "cpus: '2'")}};
  for (const text::Finding& finding : lint::lint(sources, {"a.toml", "b.toml", "s.yml"}).findings)
    CHECK(finding.file != "s.yml");
}

}  // namespace
}  // namespace planner::test::stack_on_layout_test
