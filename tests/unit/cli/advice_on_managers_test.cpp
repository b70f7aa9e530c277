// All commands give the same advice on managers, and say when swarmplan itself keeps tasks off them.
#include <doctest/doctest.h>

#include <filesystem>

#include "tests/support/given_stack.hpp"

namespace cli::test::advice_on_managers_test {

TEST_CASE("a Swarm without managers gets one advice, and no plan") {
  const GivenStack given("");
  std::string spec = "[goals]\nsurvive = { zone = 2 }\n[fra]\n";
  for (const std::string zone : {"a", "b", "c", "d", "e"}) spec += zone + " = { workers = 2 }\n";
  given.folder.write("cluster.toml", spec);
  for (const char* command : {"plan", "report", "lint"})
    CHECK_MESSAGE(has(GivenStack::words({command}), "un 5 managers"), command);
  CHECK(run({"plan"}).code == 1);
  CHECK_FALSE(std::filesystem::exists("plan"));
}

TEST_CASE("the report names the line that lets the managers run tasks, and that line works") {
  const GivenStack given("");
  const std::string line = R"(on = ["manager", "worker"])";
  const std::string spec =
      "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1 }\nc = { managers = 1 }\n"
      "[services.web]\nimage = 'nginx:1.27'\nreplicas = 3\n";
  given.folder.write("cluster.toml", spec);
  for (const std::string command : {"plan", "report", "lint"}) {
    INFO(command);
    const std::string said = GivenStack::words({command});
    CHECK(has(said, "managers run no tasks, because the spec has a worker"));
    if (command != "lint") CHECK(has(said, line));
  }
  CHECK(GivenStack::application({"cluster.toml"})["verdict"]["node"] == "stops");
  given.folder.write("cluster.toml", spec + "[stack]\n" + line + "\n");
  CHECK(GivenStack::application({"cluster.toml"})["verdict"]["node"] == "works");
  CHECK_FALSE(has(GivenStack::words({"report", "--details"}), "managers run no tasks"));
}

TEST_CASE("simulate --max does not call a quorum lost that only the simulated failure takes") {
  const GivenStack given("  web: {image: 'web:1'}\n");
  const std::string said =
      GivenStack::words({"simulate", "nodes.txt", "--drain", "w1", "--fail", "m1", "--fail", "m2", "--max", "node"});
  CHECK(has(said, "That leaves the managers without a quorum"));
  CHECK_FALSE(has(said, "lost already"));
}

TEST_CASE("the output of docker info from a second manager without a leader is refused") {
  const auto info = [](const std::string& number) {
    return "Server:\n Swarm: active\n  NodeID: node" + number + std::string(20, 'a') +
           "\n  Error: rpc error: code = Unknown desc = The swarm does not have a leader.\n  Is Manager: true\n"
           "  Node Address: 10.0.0." +
           number + "\n  Manager Addresses:\n   10.0.0.1:2377\n   10.0.0.2:2377\n   10.0.0.3:2377\n Name: m" + number +
           "\n";
  };
  CHECK(run({"report", "-"}, info("1")).code == 0);
  const Outcome both = run({"report", "-"}, info("1") + info("2"));
  CHECK(both.code == 2);
  CHECK(has(both.err, "the output of one manager at a time"));
}

}  // namespace cli::test::advice_on_managers_test
