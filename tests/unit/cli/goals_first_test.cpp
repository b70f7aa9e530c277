// These tests cover what the commands say first about a spec: its goals, its errors, and what was written.
#include <doctest/doctest.h>

#include <algorithm>

#include "tests/support/given_stack.hpp"

namespace cli::test::goals_first_test {
namespace {

constexpr const char* kThreeZones =
    "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\nc = { managers = 1, workers = 2 }\n";
constexpr const char* kWitness =
    "[network]\ndispatcher_heartbeat = '10s'\n[onprem]\ndc1 = { managers = 2, workers = 4 }\n"
    "dc2 = { managers = 2, workers = 4 }\n[cloud]\nwitness = { managers = 1 }\n"
    "[services.web]\nimage = 'nginx:1.27'\nreplicas = 4\n[goals]\n";

TEST_CASE("a layout that meets its goals is told so first, and one that misses a goal too") {
  const GivenStack given("");
  given.folder.write("cluster.toml", std::string(kWitness) + "survive = { zone = 1 }\napplication = { zone = 1 }\n");
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "cluster.toml BOTH GOALS ARE MET: "));
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "Your goals do not need this."));
  given.folder.write("cluster.toml", std::string(kWitness) + "survive = { zone = 1, region = 1 }\n");
  const nlohmann::json goals = GivenStack::json_of({"report", "cluster.toml"})["goals"];
  CHECK(std::ranges::count(goals, "missed", [](const nlohmann::json& goal) { return goal["state"]; }) == 1);
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "cluster.toml GOAL MISSED: survive the loss of 1 region."));
}

TEST_CASE("a goal that nothing checks is not met, and fails lint") {
  const GivenStack given("");
  given.folder.write("cluster.toml", std::string(kThreeZones) + "[goals]\ncapacity = { zone = 1 }\n");
  const nlohmann::json report = GivenStack::json_of({"report", "cluster.toml"});
  CHECK(report["goals"][0]["state"] == "not_checked");
  REQUIRE(report["findings"].size() == 1);
  CHECK(report["findings"][0]["rule"] == "goal-not-checked");
  CHECK(report["findings"][0]["severity"] == "error");
  CHECK(run({"lint"}).code == 1);
}

TEST_CASE("after a plan of two continents, the verdict is still on a terminal of 24 lines") {
  const GivenStack given("");
  given.folder.write("cluster.toml", read_file(repository("examples/documents/centralized.toml")));
  const Outcome planned = run({"plan", "cluster.toml"});
  const std::size_t verdict = planned.out.find("THE SWARM LOSES");
  REQUIRE(verdict != std::string::npos);
  CHECK(std::ranges::count(planned.out.substr(verdict) + planned.err, '\n') < 24);
}

TEST_CASE("stack and NEXT.md name the errors of a plan, and the exit codes stay") {
  const GivenStack given("");
  const std::string web = "[services.web]\nimage = 'nginx:1.27'\nwhere = ['node.labels.zone == ";
  given.folder.write("cluster.toml", kThreeZones + web + "a']\n");
  const Outcome stack = run({"stack", "cluster.toml"});
  CHECK(stack.code == 0);
  CHECK(has(stack.out, "nginx:1.27"));
  CHECK(has(stack.err, "[label-missing]"));
  CHECK(has(stack.err, "the nearest is fra.a"));
  CHECK(run({"plan"}).code == 0);
  CHECK(read_file("plan/NEXT.md").starts_with("# cluster: what to do next\n\n**This plan has 1 error."));
  given.folder.write("cluster.toml", kThreeZones + web + "fra.a']\n");
  CHECK(run({"stack", "cluster.toml"}).err.empty());
  CHECK(run({"plan"}).code == 0);
  CHECK(read_file("plan/NEXT.md").starts_with("# cluster: what to do next\n\nRead `report.txt`"));
}

TEST_CASE("suggest --write describes the layout that it wrote, and how to get the better one") {
  const GivenStack given("");
  given.folder.write("cluster.toml", "[fra]\na = { managers = 3, workers = 2 }\nb = { managers = 3, workers = 2 }\n");
  const std::string said = GivenStack::words({"suggest", "--write"});
  const nlohmann::json quorum = GivenStack::json_of({"report"})["quorum"];
  CHECK(has(said, "all zones 6 " + quorum["managers"].dump() + " "));
  CHECK(has(said, "The Swarm still stops if fra.a"));
  CHECK(has(said, "swarmplan suggest cluster.toml --write --new-site REGION.ZONE"));
  CHECK(run({"suggest", "cluster.toml", "--write", "--new-site", "fra.c"}).code == 0);
  CHECK(GivenStack::application({"cluster.toml"})["verdict"]["zone"] == "works");
}

TEST_CASE("every command finds cluster.toml, and what init writes is in canonical form") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  REQUIRE(run({"init"}).code == 0);
  CHECK(run({"fmt", "--check"}).code == 0);
  for (Names command : std::vector<Names>{{"stack"},
                                          {"labels"},
                                          {"bootstrap"},
                                          {"fmt"},
                                          {"diagram"},
                                          {"maintain"},
                                          {"machines"},
                                          {"simulate", "--fail", "fra.a"}}) {
    INFO(command.front());
    const Outcome found = run(command);
    command.insert(command.begin() + 1, "cluster.toml");
    CHECK(found.code == 0);
    CHECK(found.out == run(command).out);
  }
  folder.write("nodes.txt", read_file(repository("examples/shop/nodes.txt")));
  CHECK(run({"drift", "nodes.txt"}).out == run({"drift", "cluster.toml", "nodes.txt"}).out);
  CHECK(run({"drift", "nodes.txt"}).code == 1);
  CHECK(run({"stack", ""}).code == 2);
  std::filesystem::remove("cluster.toml");
  folder.write("compose.yaml", "services:\n  web:\n    image: nginx:1.27\n");
  REQUIRE(run({"init"}).code == 0);
  CHECK(run({"fmt", "--check"}).code == 0);
}

}  // namespace
}  // namespace cli::test::goals_first_test
