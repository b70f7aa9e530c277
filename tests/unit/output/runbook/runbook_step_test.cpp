#include <doctest/doctest.h>

#include <algorithm>

#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "tests/support/report_fixture.hpp"

namespace planner::test::runbook_step_test {
namespace {

using runbook::RunbookStep;

runbook::Runbook runbook_of(bool autolock) {
  model::Cluster cluster = test::documents_layout();
  cluster.autolock = autolock;
  const report::Report report = test::report_of(std::move(cluster));
  return runbook::nothing_to_spare(report.facts.cluster, *report.facts.quorum) +
         runbook::quorum_lost_runbook(report.facts);
}

std::vector<RunbookStep> steps_in(const runbook::Runbook& all, std::string_view heading) {
  const auto section = all.steps.find(std::string(heading));
  return section == all.steps.end() ? std::vector<RunbookStep>() : section->second;
}

const RunbookStep& step_with(const std::vector<RunbookStep>& steps, std::string_view command) {
  for (const RunbookStep& step : steps)
    for (const std::string& each : step.commands)
      if (each.find(command) != std::string::npos) return step;
  FAIL("no step with " << command);
  return steps.front();
}

}  // namespace

TEST_CASE("the steps for one loss: commands, what they print, and on which host only") {
  const std::vector<RunbookStep> steps = steps_in(runbook_of(false), runbook::heading_of_loss("us"));
  REQUIRE(steps.size() > 8);
  CHECK(steps.front().text.starts_with("**a. Make sure that the lost managers are off."));
  CHECK(steps.front().commands.empty());
  CHECK(step_with(steps, "ENCRYPTED").expected == "0");
  CHECK(step_with(steps, "NodeAddr").fills == "ITS-IP");
  CHECK(step_with(steps, "--force-new-cluster").expected == "Swarm initialized");
  CHECK(step_with(steps, "docker node ls").waits);
  const RunbookStep& others = step_with(steps, "ControlAvailable");
  CHECK(others.late);
  CHECK(others.expected == "active/true");
  CHECK(others.commands.size() == 5);
  CHECK(steps.back().only_if == "error/true");
  const auto old = std::ranges::find_if(steps, [](const RunbookStep& step) { return !step.only_before.empty(); });
  REQUIRE(old != steps.end());
  CHECK(old->only_before == "26.1.4");
  CHECK(old->commands.size() == 5);
}

TEST_CASE("a rehearsal runs the printed commands, and expects what the words of each step say") {
  for (const bool autolock : {false, true}) {
    const runbook::Runbook all = runbook_of(autolock);
    const std::string printed = all.text.text();
    for (const auto& section : all.steps)
      for (const RunbookStep& step : section.second) {
        INFO(step.text);
        const auto says = [&](const std::string& words) { return step.text.find(words) != std::string::npos; };
        CHECK(says("print `" + step.expected) == !step.expected.empty());
        CHECK(says("prints `" + step.only_if) == !step.only_if.empty());
        CHECK(says("Wait until") == step.waits);
        CHECK(says("not before") == step.late);
        for (const std::string& command : step.commands) CHECK(printed.find(command + "\n") != std::string::npos);
      }
  }
}

TEST_CASE("who copies one block of the runbook restarts one host") {
  CHECK(runbook_of(false).text.text().find("sudo systemctl restart docker\nssh ") == std::string::npos);
}

TEST_CASE("every section that a rehearsal follows is in the runbook") {
  const runbook::Runbook open = runbook_of(false), locked = runbook_of(true);
  for (const std::string_view heading :
       {runbook::kAnyLoss, runbook::kFixManager, runbook::kReplaceDead, runbook::kNewHosts}) {
    INFO(heading);
    CHECK_FALSE(steps_in(open, heading).empty());
  }
  CHECK(step_with(steps_in(open, runbook::kFixManager), "join-token").hands_over);
  CHECK(step_with(steps_in(open, runbook::kNewHosts), "./bootstrap.sh").commands.size() == 1);
  CHECK(step_with(steps_in(locked, runbook::kLockedLoss), "./bootstrap.sh").commands.size() == 1);
  CHECK(step_with(steps_in(locked, runbook::kUnlock), "docker swarm unlock").hangs);
  const std::vector<RunbookStep> networks = steps_in(locked, runbook::kUnlockedNetworks);
  CHECK(networks.front().expected == "unlock-check");
  CHECK(networks.front().may_fail);
  CHECK(step_with(networks, "ENCRYPTED").waits);
  CHECK(steps_in(locked, runbook::kAnyLoss).empty());
  CHECK(steps_in(open, "no such heading").empty());
}

}  // namespace planner::test::runbook_step_test
