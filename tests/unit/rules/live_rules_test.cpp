// Findings on a running Swarm, and on a stack file for it.
#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/commands/lint/lint.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::live_rules_test {
namespace {

using Json = nlohmann::json;

Json swarm() { return Json::parse(dump_of({{"m", true, {}, false, "drain"}, {"w1"}, {"w2"}})); }

void add_service(Json& dump, const Json& mode, const Json& placement = Json::object(),
                 const std::string& restart = "any") {
  dump.push_back(
      {{"ID", "s"},
       {"Spec",
        {{"Name", "s"},
         {"TaskTemplate",
          {{"ContainerSpec", {{"Image", "x"}}}, {"Placement", placement}, {"RestartPolicy", {{"Condition", restart}}}}},
         {"Mode", mode}}}});
}

void add_task(Json& dump, const std::string& node, const std::string& state = "running") {
  dump.push_back({{"ID", "t" + std::to_string(dump.size())},
                  {"ServiceID", "s"},
                  {"NodeID", "id-" + node},
                  {"DesiredState", state == "running" ? "running" : "shutdown"},
                  {"Status", {{"State", state}}}});
}

std::vector<text::Finding> found(const Json& dump, std::string_view rule) {
  return only(judge_file({"swarm.json", dump.dump()}), rule);
}

Json global() { return {{"Global", Json::object()}}; }

Json replicated(int replicas) { return {{"Replicated", {{"Replicas", replicas}}}}; }

TEST_CASE("a global service that does not run on a node which may run it is reported") {
  Json dump = swarm();
  add_service(dump, global());
  add_task(dump, "w1");
  const std::vector<text::Finding> findings = found(dump, "service-pending");
  REQUIRE(findings.size() == 1);
  CHECK(findings[0].message.find("but does not run on w2:") != std::string::npos);
  add_task(dump, "w2");
  CHECK(found(dump, "service-pending").empty());
}

TEST_CASE("a task that ended well is not missing where Swarm does not start it again") {
  for (const char* restart : {"none", "on-failure", "any"}) {
    Json dump = swarm();
    add_service(dump, replicated(1), Json::object(), restart);
    add_task(dump, "w1", "complete");
    CHECK(found(dump, "service-pending").size() == (std::string_view(restart) == "any" ? 1U : 0U));
  }
}

TEST_CASE("what runs on a paused node goes on") {
  Json dump = swarm();
  dump[1]["Spec"]["Availability"] = "pause";
  add_service(dump, replicated(1), {{"Constraints", {"node.hostname==w1"}}});
  CHECK(found(dump, "service-unplaceable").at(0).severity == text::Severity::error);
  add_task(dump, "w1");
  CHECK(found(dump, "service-unplaceable").at(0).severity == text::Severity::warning);
}

TEST_CASE("a job of a running Swarm has no update that its owner could remove") {
  Json dump = swarm();
  add_service(dump, {{"ReplicatedJob", {{"MaxConcurrent", 1}, {"TotalCompletions", 1}}}});
  CHECK(found(dump, "update-of-job").empty());
}

TEST_CASE("a manager that votes while its node is down is reported") {
  Json dump = swarm();
  CHECK(found(dump, "worker-down").empty());
  dump[0]["Status"]["State"] = "down";
  CHECK(found(dump, "worker-down").size() == 1);
}

TEST_CASE("a stack cannot start where the only nodes that may run it are down") {
  Json dump = swarm();
  const std::string stack =
      "services:\n  s:\n    image: x:1\n    deploy:\n      placement:\n"
      "        constraints: [node.hostname == w1]\n";
  const auto errors = [&] {
    const lint::Linted linted =
        lint::lint({{"swarm.json", dump.dump()}, {"stack.yml", stack}}, {"swarm.json", "stack.yml"});
    return std::ranges::count(only(linted.findings, "stack-unplaceable"), text::Severity::error,
                              &text::Finding::severity);
  };
  CHECK(errors() == 0);
  dump[1]["Status"]["State"] = "down";
  CHECK(errors() == 1);
}

}  // namespace
}  // namespace planner::test::live_rules_test
