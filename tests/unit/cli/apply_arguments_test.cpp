// Wrong arguments of `migrate --apply` and `maintain --apply` end the command before it reaches a Swarm or a machine.
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <sstream>

#include "cli/arguments/command_table.hpp"
#include "tests/support/given_stack.hpp"
#include "tests/support/scripted_engine.hpp"

namespace cli::test::apply_arguments_test {
namespace {

struct Project : GivenStack {
  Project() : GivenStack("  web: {image: shop, deploy: {replicas: 2}}\n") {}

  void check_refusal(const Names& arguments, const std::string& message) const {
    const Outcome outcome = run(arguments);
    INFO(fmt::format("swarmplan {}: {}", fmt::join(arguments, " "), outcome.err));
    CHECK(outcome.code == 2);
    CHECK(has(outcome.err, message));
    CHECK(outcome.out.empty());
    CHECK_FALSE(std::filesystem::exists("connected"));
  }

  ScriptedEngine engine{"", fmt::format(": >'{}'", folder.file("connected"))};
};

}  // namespace

TEST_CASE("the options of --apply are refused without it") {
  const Project project;
  for (const std::string command : {"migrate", "maintain"}) {
    project.check_refusal({command, "--live", "--dry-run"}, "--check requires --apply");
    for (const std::string flag : {"--check", "--private", "--trust-new-hosts"})
      project.check_refusal({command, "--live", flag}, flag + " requires --apply");
    for (const std::string option : {"--allow", "--ready", "--timeout", "--addresses", "--user", "--jump"})
      project.check_refusal({command, "--live", option, "1"}, option + " requires --apply");
  }
  project.check_refusal({"maintain", "--live", "--reboot"}, "--reboot requires --apply");
  for (const std::string option : {"--run", "--before", "--progress"})
    project.check_refusal({"maintain", "--live", option, "a"}, option + " requires --apply");
}

TEST_CASE("--apply has no format, and needs a time that is positive") {
  const Project project;
  for (const std::string command : {"migrate", "maintain"}) {
    project.check_refusal({command, "--apply", "--format", "json"}, "--format excludes --apply");
    project.check_refusal({command, "--live", "--format", "sh"}, "use swarmplan " + command + " --apply");
    project.check_refusal({command, "--apply", "--timeout", "0"}, "--timeout: \"0\" is not a whole number");
  }
}

TEST_CASE("a command after --check changes nothing, and the message names --ready") {
  const Project project;
  for (const Names& start : {Names{"migrate", "--apply"}, Names{"maintain", "--apply", "--reboot"}})
    for (const Names& rest : {Names{"--check", "./synced.sh"}, Names{"--check", "pg_isready -q", "cluster.toml"},
                              Names{"cluster.toml", "--check=true"}, Names{"--check", ""}}) {
      Names words = start;
      words.insert(words.end(), rest.begin(), rest.end());
      project.check_refusal(words, "use --ready COMMAND");
    }
}

/// Somebody who knows the flag from one command writes the spec after it in another, which takes that for its value.
TEST_CASE("no option that is a flag in one command swallows the spec in another") {
  std::map<std::string, Names> flags, with_values;
  for (const CommandEntry& command : command_table()) {
    Arguments arguments = command.start();
    Options options;
    command.add(options, arguments);
    for (const Option& option : options) {
      std::istringstream names(option.names);
      for (std::string name; std::getline(names, name, ',');)
        (std::holds_alternative<bool*>(option.to) ? flags : with_values)[name].emplace_back(command.name);
    }
  }
  CHECK_FALSE(with_values.contains("--check"));
  CHECK_FALSE(with_values.contains("--dry-run"));
  CHECK(flags.at("--check").size() >= 6);
  const Project project;
  for (const auto& [name, commands] : with_values)
    for (const std::string& command : flags.contains(name) ? commands : Names())
      project.check_refusal({command, name, "cluster.toml"}, name);
}

TEST_CASE("migrate --apply takes one spec") {
  const Project project;
  project.check_refusal({"migrate", "cluster.toml", "cluster.toml", "--apply"}, "name only the new layout");
  project.check_refusal({"migrate", "nodes.txt", "--apply"}, "--apply needs a spec");
  project.check_refusal({"migrate", "gone.toml", "--apply"}, "gone.toml: there is no such file");
  project.folder.write("hosts.toml", "[fra.a]\nloadbalancers = 1\nservices = 2\n");
  project.check_refusal({"migrate", "hosts.toml", "--apply"}, "it has no Swarm");
}

TEST_CASE("maintain --apply needs work to do") {
  const Project project;
  project.check_refusal({"maintain", "--apply"}, "--run COMMAND or --reboot");
  project.check_refusal({"maintain", "--apply", "--before", "true"}, "--run COMMAND or --reboot");
  project.check_refusal({"maintain", "--apply", "--engine", "29.1", "--reboot"}, "installs Docker Engine 29.1");
  project.check_refusal({"maintain", "--apply", "--engine", "latest", "--run", "true"}, "not a release");
}

TEST_CASE("maintain takes only a spec beside the running Swarm") {
  const Project project;
  project.check_refusal({"maintain", "nodes.txt", "--live"}, "maintain --live needs a spec");
  project.check_refusal({"maintain", "nodes.txt", "--apply", "--reboot"}, "--apply needs a spec");
  project.check_refusal({"maintain", "cluster.toml", "stack.yml", "--apply", "--reboot"}, "name no stack file");
  project.check_refusal({"maintain", "--stack", "shop=stack.yml", "--apply", "--reboot"}, "name no stack file");
}

TEST_CASE("maintain --apply does not pass over a cluster.toml that is wrong") {
  const Project project;
  project.folder.write("cluster.toml", "[eu.a]\nmanagers = 'three'\n");
  project.check_refusal({"maintain", "--apply", "--reboot"}, "cluster.toml:2");
}

TEST_CASE("valid arguments reach the engine") {
  const Project project;
  run({"maintain", "--live"});
  CHECK(std::filesystem::exists("connected"));
}

TEST_CASE("migrate prints the command with --apply only if the new layout is a spec") {
  const Project project;
  CHECK(has(GivenStack::words({"migrate", "nodes.txt", "cluster.toml"}), "swarmplan migrate cluster.toml --apply"));
  const std::string to_snapshot = GivenStack::words({"migrate", "cluster.toml", "nodes.txt"});
  CHECK(has(to_snapshot, "Join w1"));
  CHECK_FALSE(has(to_snapshot, "nodes.txt --apply"));
}

}  // namespace cli::test::apply_arguments_test
