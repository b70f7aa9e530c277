// A rehearsal waits for a complete Swarm after each drill. A script stands in for the Docker client.
#include <doctest/doctest.h>
#include <unistd.h>

#include <filesystem>
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"
#include "tests/support/outcome.hpp"

namespace planner::test::missing_nodes_test {

using Names = std::vector<std::string>;

constexpr const char* kNoLeader = "echo 'The swarm does not have a leader.' >&2; exit 1";
constexpr const char* kComplete =
    "printf '%s\\n' 'a|Ready|Active|Leader' 'b|Ready|Active|Reachable' 'c|Ready|Active|Reachable' 'w|Ready|Active|'";
constexpr const char* kIncomplete =
    "printf '%s\\n' 'a|Ready|Active|Leader' 'b|Ready|Active|Reachable' 'c|Ready|Active|Unreachable' 'w|Down|Active|'";

/// `answers` has a shell command for each of the managers a, b and c. The Swarm also has the worker w.
Names missing_with(const std::vector<std::string>& answers) {
  drills::RehearsalPlan plan;
  for (const char* name : {"a", "b", "c"})
    plan.engines.push_back({.name = name, .address = "", .zone = "", .role = model::Role::manager});
  plan.engines.push_back({.name = "w", .address = "", .zone = ""});

  cli::Programs programs;
  const cli::Speaker speaker;
  cli::RehearsalContext context{plan, programs, "", speaker, cli::engines_off(plan)};
  std::string script = "#!/bin/sh\ncase $2 in\n";
  auto answer = answers.begin();
  for (cli::rehearse::Engine& engine : context.engines) {
    engine.first = getpid();  // Any living process makes the engine count as on.
    if (answer != answers.end()) script += cli::socket_of(engine) + ") " + *answer++ + " ;;\n";
  }

  const cli::test::TemporaryFolder folder;
  folder.write("docker", script + "esac\n");
  programs.docker = folder.file("docker");
  std::filesystem::permissions(programs.docker, std::filesystem::perms::owner_all);
  return cli::missing_nodes(context);
}

TEST_CASE("a manager that knows no leader is missing, even if the others list it as Reachable") {
  CHECK(missing_with({kComplete, kComplete, kComplete}).empty());
  CHECK(missing_with({kComplete, kComplete, kNoLeader}) == Names{"c"});
  CHECK(missing_with({kNoLeader, kComplete, kComplete}) == Names{"a"});
}

TEST_CASE("nodes that any manager lists as Down or Unreachable are missing, and all are without a leader") {
  CHECK(missing_with({kIncomplete, kIncomplete, kNoLeader}) == Names{"c", "w"});
  CHECK(missing_with({kComplete, kIncomplete, kIncomplete}) == Names{"c", "w"});
  CHECK(missing_with({kNoLeader, kNoLeader, kNoLeader}) == Names{"a", "b", "c", "w"});
}

}  // namespace planner::test::missing_nodes_test
