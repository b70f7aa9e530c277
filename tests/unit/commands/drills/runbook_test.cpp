#include "planner/commands/drills/runbook.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "tests/support/report_fixture.hpp"

namespace planner::test::runbook_test {
namespace {

using drills::read_steps;
using drills::RunbookStep;

std::string runbook(bool autolock) {
  model::Cluster cluster = test::documents_layout();
  cluster.autolock = autolock;
  return runbook::quorum_lost_runbook(test::report_of(std::move(cluster)).facts);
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
  const std::vector<RunbookStep> steps = read_steps(runbook(false), runbook::heading_of_loss("us"));
  REQUIRE(steps.size() > 8);
  CHECK(steps.front().text.starts_with("Are they dead?"));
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

TEST_CASE("who copies one block of the runbook restarts one host") {
  CHECK(runbook(false).find("sudo systemctl restart docker\nssh ") == std::string::npos);
}

TEST_CASE("every section that a rehearsal follows is in the runbook") {
  const std::string open = runbook(false), locked = runbook(true);
  for (const std::string_view heading :
       {runbook::kAnyLoss, runbook::kFixManager, runbook::kReplaceDead, runbook::kNewHosts}) {
    INFO(heading);
    CHECK_FALSE(read_steps(open, heading).empty());
  }
  CHECK(step_with(read_steps(open, runbook::kFixManager), "join-token").hands_over);
  CHECK(step_with(read_steps(open, runbook::kNewHosts), "./bootstrap.sh").commands.size() == 1);
  CHECK(step_with(read_steps(locked, runbook::kLockedLoss), "./bootstrap.sh").commands.size() == 1);
  CHECK(step_with(read_steps(locked, runbook::kUnlock), "docker swarm unlock").hangs);
  const std::vector<RunbookStep> networks = read_steps(locked, runbook::kUnlockedNetworks);
  CHECK(networks.front().expected == "unlock-check");
  CHECK(networks.front().cured);
  CHECK(step_with(networks, "ENCRYPTED").waits);
  CHECK(read_steps(locked, runbook::kAnyLoss).empty());
  CHECK(read_steps(open, "no such heading").empty());
}

}  // namespace planner::test::runbook_test
