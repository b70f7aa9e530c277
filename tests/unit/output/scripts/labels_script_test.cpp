// labels.sh only calls the program, and the plain commands take no options.
#include <doctest/doctest.h>

#include "tests/support/outcome.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::labels_script_test {
namespace {

using cli::test::run;

constexpr const char* kSpec = "[fra.a]\nmanagers = 1\nworkers = 2\n";

/// Runs the script in another folder, with a swarmplan that prints its arguments.
Run call(const std::string& script, const std::string& arguments) {
  const cli::test::TemporaryFolder programs;
  std::filesystem::permissions(programs.write("swarmplan", "#!/bin/sh\nprintf '<%s>' \"$@\"\n"),
                               std::filesystem::perms::owner_all);
  return FakeSwarm().run(script, arguments, "PATH=" + programs.path.string() + ":$PATH");
}

TEST_CASE("labels.sh calls labels --apply with its spec and env files, from any folder") {
  const cli::test::TemporaryFolder folder;
  const cli::test::WorkingFolder working(folder.path);
  folder.write("stack.yml", "services: {web: {image: 'web:${TAG}'}}\n");
  folder.write("my $(spec).toml", std::string(kSpec) + "[stacks.shop]\ncompose = 'stack.yml'\n");
  folder.write("prod.env", "TAG=1\n");
  const std::string in_folder = std::filesystem::current_path().string() + "/";
  const std::string expected =
      "<labels><" + in_folder + "my $(spec).toml><--env-file><" + in_folder + "prod.env><--apply><--dry-run><a b>";
  REQUIRE(run({"plan", "my $(spec).toml", "--env-file", "prod.env"}).code == 0);
  CHECK(call("exec " + in_folder + "plan/labels.sh \"$@\"", "--dry-run 'a b'").output == expected);
  const std::string printed = run({"labels", "my $(spec).toml", "--env-file", "prod.env", "--format", "sh"}).out;
  CHECK(call(printed, "--dry-run 'a b'").output == expected);
}

TEST_CASE("shellcheck has no findings in labels.sh") {
  const cli::test::TemporaryFolder folder;
  CHECK(shellcheck(run({"labels", folder.write("cluster.toml", kSpec), "--format", "sh"}).out) == "");
}

TEST_CASE("labels.sh of a spec from a pipe says what to do") {
  const Run ended = call(run({"labels", "-", "--format", "sh"}, kSpec).out, "");
  CHECK(ended.code == 2);
  CHECK(ended.output.find("Save it as a file, and run swarmplan labels FILE --apply.") != std::string::npos);
}

TEST_CASE("the plain commands, saved as a script, do not ignore --dry-run") {
  const FakeSwarm swarm;
  const std::string commands = run({"labels", "-"}, kSpec).out;
  CHECK(swarm.run(commands, "--dry-run").code == 1);
  CHECK(swarm.calls("node update") == 0);
  swarm.run(commands);
  CHECK(swarm.calls("node update") == 1);
}

TEST_CASE("--format sh names the command that changes the Swarm") {
  for (const auto& [command, words] :
       {std::pair("drift", "swarmplan labels --apply"), std::pair("migrate", "swarmplan migrate --apply"),
        std::pair("maintain", "swarmplan maintain --apply")})
    for (const cli::test::Outcome& ended : {run({command, "--format", "sh"}), run({command, "--format=sh"})}) {
      CHECK(ended.code == 2);
      CHECK(ended.err.find(words) != std::string::npos);
    }
}

}  // namespace
}  // namespace planner::test::labels_script_test
