// The rules on capacity: when they report, and with which severity.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <array>

#include "tests/support/judge.hpp"

namespace planner::test::capacity_rules_test {
namespace {

/// Findings on three zones with two workers of these sizes, with a service and goals.
std::vector<text::Finding> reported(const std::string& sizes, const std::string& service,
                                    const std::string& goals = "") {
  std::string text = goals;
  for (const char zone : {'a', 'b', 'c'})
    text += fmt::format("[fra.{}]\nmanagers = 1\nworkers = {{ count = 2{} }}\n", zone, sizes);
  return judge_spec(text + "[services.api]\nimage = \"x:1\"\n" + service + "\n");
}

constexpr const char* sized = ", cpus = 4, memory = \"8GiB\"";
constexpr const char* goal = "[goals]\ncapacity = { zone = 1 }\n";
using Rules = std::vector<std::string>;

}  // namespace

TEST_CASE("a service that does not fit now is reported once, and not again for each loss") {
  const std::vector<text::Finding> findings = reported(sized, "replicas = 13\nreserve = { cpus = 2 }");
  REQUIRE(rules_of(findings) == Rules{"replicas-do-not-fit"});
  CHECK(findings[0].severity == text::Severity::error);
  CHECK(findings[0].place == "api");
  CHECK(findings[0].where.line == 10);
  CHECK(findings[0].message ==
        "13 replicas of api need nodes with 2 CPUs free, but "
        "fra.a, fra.b and fra.c have room for only 12; the rest stays pending");
  CHECK(findings[0].help == "add 1 node like fra-a-worker-1, or reserve less or run fewer replicas");
}

TEST_CASE("a service that does not fit after a loss: as many more nodes as are missing, if they survive it") {
  const auto help = [](int replicas) {
    const std::vector<text::Finding> findings =
        only(reported(sized, fmt::format("replicas = {}\nreserve = {{ cpus = 3 }}", replicas), goal),
             "capacity-goal-missed");
    REQUIRE(findings.size() == 1);
    return findings[0].help;
  };
  CHECK(help(5).starts_with("add 2 nodes like fra-b-worker-1 (1 in fra.a and 1 in fra.b)"));
  CHECK(help(6).starts_with("add 3 nodes like fra-b-worker-1 (1 in fra.a, 1 in fra.b and 1 in fra.c)"));
}

TEST_CASE("the advised nodes are enough after the loss of any zone") {
  const auto findings = [](std::array<int, 3> workers, int replicas) {
    std::string text;
    for (std::size_t zone = 0; zone < workers.size(); ++zone)
      text += fmt::format("[fra.z{}]\nmanagers = 1\nworkers = {{ count = {}{} }}\n", zone, workers[zone], sized);
    text += fmt::format("[services.api]\nimage = \"x:1\"\nreplicas = {}\nreserve = {{ cpus = 2 }}\n", replicas);
    return only(judge_spec(text), "replicas-do-not-fit-after-loss");
  };
  REQUIRE(findings({3, 3, 3}, 16).size() == 1);
  CHECK(findings({3, 3, 3}, 16)[0].help.starts_with(
      "add 3 nodes like fra-z1-worker-1 (1 in fra.z0, 1 in fra.z1 and 1 in fra.z2), or"));
  CHECK(findings({4, 4, 4}, 16).empty());
  REQUIRE(findings({5, 3, 1}, 14).size() == 1);
  CHECK(findings({5, 3, 1}, 14)[0].help.starts_with("add 3 nodes like fra-z1-worker-1 (2 in fra.z1 and 1 in fra.z2)"));
  CHECK(findings({5, 5, 2}, 14).empty());
  REQUIRE(findings({5, 2, 2}, 10).size() == 1);
  CHECK(findings({5, 2, 2}, 10)[0].help.starts_with("add 1 node like fra-z1-worker-1 (1 in fra.z1)"));
}

TEST_CASE("for the loss of a region, the advice names zones in which the service may run") {
  std::string text = "[goals]\ncapacity = { region = 1 }\n";
  for (const char* zone : {"fra.a", "fra.b", "ams.a"})
    text += fmt::format("[{}]\nmanagers = 1\nworkers = {{ count = 1{} }}\n", zone, sized);
  text += "[services.api]\nimage = 'x:1'\nreplicas = 2\nreserve = { cpus = 3 }\nwhere = 'node.labels.zone != fra.a'\n";
  const std::vector<text::Finding> findings = only(judge_spec(text), "capacity-goal-missed");
  REQUIRE(findings.size() == 1);
  CHECK_MESSAGE(findings[0].help.find("(1 in fra.b and 1 in ams.a)") != std::string::npos, findings[0].help);
}

TEST_CASE("two services that do not fit: neither cure contradicts the other") {
  const std::vector<text::Finding> findings =
      reported(sized,
               "replicas = 13\nreserve = { cpus = 2 }\n[services.ai]\nimage = \"x:1\"\nreplicas = 1\n"
               "reserve = { generic = { gpu = 1 } }");
  REQUIRE(rules_of(findings) == Rules{"replicas-do-not-fit", "replicas-do-not-fit"});
  for (const text::Finding& finding : findings)
    CHECK(finding.help ==
          "more nodes that may run it, or larger ones, or reserve less or run fewer replicas; no single kind of node "
          "fixes "
          "all 2 shortages");
}

TEST_CASE("a port conflict is not reported as a lack of size, nor a global service by its replicas") {
  const std::string port = "global = true\nports = [ { target = 443, published = 443, mode = \"host\" } ]\n";
  const std::vector<text::Finding> both = reported(sized, port + "[services.web]\nimage = \"x:1\"\n" + port);
  REQUIRE(rules_of(both) == Rules{"replicas-do-not-fit"});
  CHECK(both[0].message ==
        "api and web together need port 443/tcp on 12 nodes, but "
        "fra.a, fra.b and fra.c have room for only 6; the rest stays pending");
  CHECK(both[0].help == "give one of them another port, or put them on different nodes with constraints");
  const std::vector<text::Finding> large = reported(sized, "global = true\nreserve = { cpus = 5 }");
  REQUIRE(rules_of(large) == Rules{"replicas-do-not-fit"});
  CHECK(large[0].help ==
        "larger nodes, or reserve less or run it on fewer nodes; more nodes of the existing kinds do not help");
}

TEST_CASE("a service that does not fit after a loss is a warning, and an error if the spec promises it") {
  const std::string service = "replicas = 12\nreserve = { cpus = 2 }";
  const std::vector<text::Finding> risk = reported(sized, service);
  REQUIRE(rules_of(risk) == Rules{"replicas-do-not-fit-after-loss"});
  CHECK(risk[0].severity == text::Severity::warning);
  CHECK(risk[0].message ==
        "after the loss of fra.a (or of any one of 2 other zones), 12 replicas of api need nodes with 2 CPUs free, but "
        "fra.b and "
        "fra.c have room for only 8");
  const std::vector<text::Finding> promised = reported(sized, service, goal);
  REQUIRE(rules_of(promised) == Rules{"capacity-goal-missed"});
  CHECK(promised[0].severity == text::Severity::error);
  CHECK(promised[0].where.line == 2);
  CHECK(promised[0].place == "fra.a");
  CHECK(reported(sized, "replicas = 8\nreserve = { cpus = 2 }", goal).empty());
}

TEST_CASE("a service constrained to one zone is a lack of room only for the goal") {
  const std::string tied = "replicas = 1\nreserve = { cpus = 2 }\nwhere = [\"node.labels.zone == fra.b\"]";
  CHECK(rules_of(reported(sized, tied)) == Rules{"application-lost-with-domain"});
  const std::vector<text::Finding> findings = reported(sized, tied, goal);
  REQUIRE(rules_of(findings) == Rules{"capacity-goal-missed", "application-lost-with-domain"});
  CHECK(findings[0].message.find("1 replica of api finds no node that may run it") != std::string::npos);
}

TEST_CASE("a service that is lost with its zone does not hide one that does not fit after another loss") {
  const std::vector<text::Finding> findings = judge_spec(
      "[fra]\na = { managers = 1, workers = { count = 2, cpus = 4 } }\nb = { managers = 1, workers = { count = 3, cpus "
      "= "
      "4 } }\nc = { managers = 1, workers = { count = 1, cpus = 4 } }\n[services.db]\nimage = \"x:1\"\nreplicas = "
      "9\nwhere = [\"node.labels.zone == fra.a\"]\nreserve = { cpus = 0.1 }\n[services.api]\nimage = "
      "\"x:1\"\nreplicas = 8\nreserve = { cpus = 2 }\n");
  REQUIRE(rules_of(findings) == Rules{"application-lost-with-domain", "replicas-do-not-fit-after-loss"});
  CHECK(findings[1].place == "api");
  CHECK(findings[1].message.find("after the loss of fra.b, 8 replicas of api") == 0);
}

TEST_CASE("a goal that cannot be judged is a warning") {
  const std::vector<text::Finding> nothing = reported(sized, "replicas = 100", goal);
  REQUIRE(rules_of(nothing) == Rules{"capacity-goal-missed"});
  CHECK(nothing[0].severity == text::Severity::error);
  CHECK(nothing[0].message.find("no service reserves cpus or memory") != std::string::npos);
  const std::vector<text::Finding> port =
      reported(sized, "replicas = 2\nports = [ { target = 80, published = 80, mode = \"host\" } ]", goal);
  REQUIRE(rules_of(port) == Rules{"capacity-goal-missed"});
  CHECK(port[0].message.find("was judged by ports and max_per_node alone: no service reserves") != std::string::npos);
  const std::vector<text::Finding> unsized = reported("", "replicas = 100\nreserve = { memory = \"1GiB\" }", goal);
  REQUIRE(rules_of(unsized) == Rules{"capacity-goal-missed"});
  CHECK(unsized[0].severity == text::Severity::error);
  CHECK(unsized[0].message.find("memory is reserved") != std::string::npos);
}

TEST_CASE("reservations with a variable do not count as missing") {
  const std::string spec = std::string(goal) +
                           "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\n"
                           "c = { managers = 1, workers = 2 }\n[stack]\ncompose = \"c.yml\"\n";
  const text::SourceFile files[] = {
      {"cluster.toml", spec},
      {"c.yml", "services:\n  api:\n    image: x\n    deploy: {resources: {reservations: {cpus: \"${C}\"}}}\n"}};
  const std::vector<text::Finding> findings = only(judge_file(files[0], files), "capacity-goal-missed");
  REQUIRE(findings.size() == 1);
  CHECK(findings[0].message.find("what api reserves is a variable without a default") != std::string::npos);
}

TEST_CASE("without limits there is nothing to report; placeholder services are never reported") {
  CHECK(reported("", "replicas = 100").empty());
  CHECK(reported("", "replicas = 100\nreserve = { cpus = 100 }").empty());  // the report lists it as not judged
  CHECK(only(judge_spec("[fra]\na = { managers = 3, workers = 1 }\n"), "replicas-do-not-fit").empty());
}

TEST_CASE("an update that cannot complete is an error now and a warning after a loss") {
  const std::string port =
      "ports = [ { target = 443, published = 443, mode = \"host\" } ]\nupdate = { order = \"start-first\" }\n";
  const std::vector<text::Finding> now = reported("", "replicas = 6\n" + port);
  const std::vector<text::Finding> stuck = only(now, "start-first-deadlock");
  REQUIRE(stuck.size() == 1);
  CHECK(stuck[0].severity == text::Severity::error);
  CHECK(stuck[0].message ==
        "an update of api never ends: counting the task that an update starts first, 7 replicas of api need nodes with "
        "port "
        "443/tcp free, but fra.a, fra.b and fra.c have room for only 6");
  const std::vector<text::Finding> later = reported("", "replicas = 4\n" + port);
  REQUIRE(rules_of(later) == Rules{"start-first-deadlock"});
  CHECK(later[0].severity == text::Severity::warning);
  CHECK(later[0].message.find("after the loss of fra.a an update of api never ends") == 0);
  CHECK(reported("", "replicas = 3\n" + port).empty());
  const std::vector<text::Finding> global = reported("", "global = true\n" + port);
  REQUIRE(rules_of(global) == Rules{"start-first-deadlock"});
  CHECK(global[0].message ==
        "an update of api never ends: no node that runs it has room for the new task next to the old one");
}

TEST_CASE("a service that only drained nodes can run fits nowhere, and no goal hides it") {
  const std::string service = "on = \"manager\"\nreplicas = 3\nreserve = { cpus = 1 }";
  const std::vector<text::Finding> now = reported(sized, service);
  REQUIRE(rules_of(now) == Rules{"service-unplaceable"});
  CHECK(now[0].message ==
        "services.api: only drained nodes meet its constraints, and drained nodes take no task: its tasks stay pending "
        "forever");
  CHECK(rules_of(reported(sized, service, goal)) == Rules{"capacity-goal-missed", "service-unplaceable"});
  const std::vector<text::Finding> apart = only(reported(sized,
                                                         "where = [\"node.labels.zone == fra.a\", \"node.hostname == "
                                                         "fra-b-worker-1\"]\nreplicas = 1\nreserve = { cpus = 1 "
                                                         "}"),
                                                "service-unplaceable");
  REQUIRE(apart.size() == 1);
  CHECK(apart[0].message.find("meets all of its constraints, though each is met by some") != std::string::npos);
}

TEST_CASE("a goal of several zones includes unused ones, and tries fewer if that is worse") {
  const std::string spec =
      "[goals]\ncapacity = { zone = 2 }\n[fra]\na = { managers = 1, workers = { count = 1, cpus = 2 } }\n"
      "b = { managers = 1, workers = { count = 2, cpus = 3 } }\nc = { managers = 1, workers = { count = 1, cpus = 2 } "
      "}\n"
      "[services.s]\nimage = \"x:1\"\nglobal = true\nreserve = { cpus = 3 }\nwhere = [\"node.labels.zone != fra.b\"]\n";
  const std::vector<text::Finding> findings = judge_spec(spec);
  CHECK(only(findings, "capacity-goal-missed").size() == 1);
  CHECK(only(findings, "replicas-do-not-fit").size() == 1);
}

TEST_CASE("an update that cannot complete after losing a node is reported for a layout with one zone") {
  const std::string layout = "[fra]\na = { managers = 3, workers = 4 }\n";
  const std::string port = "ports = [ { target = 443, published = 443, mode = \"host\" } ]\n";
  const auto judged = [&](const std::string& replicas) {
    return only(judge_spec(layout + "[services.api]\nimage = \"x:1\"\nreplicas = " + replicas + "\n" + port +
                           "update = { order = \"start-first\" }\n"),
                "start-first-deadlock");
  };
  REQUIRE(judged("3").size() == 1);
  CHECK(judged("3")[0].message.find("after the loss of fra-a-worker-1 an update of api never ends") == 0);
  CHECK(judged("2").empty());
}

}  // namespace planner::test::capacity_rules_test
