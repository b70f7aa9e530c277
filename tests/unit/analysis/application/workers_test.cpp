// Compares the counts of workers in the JSON of `report` and `simulate` with counts from the labels of single nodes.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>

#include "tests/support/dumps.hpp"
#include "tests/support/given_stack.hpp"
#include "tests/support/random_spec.hpp"

namespace cli::test::workers_test {
namespace {

using planner::test::draw;

struct Machine {
  std::string name, region, zone;
  bool manager = false;
  std::string availability;

  bool runs_tasks() const { return availability == "active"; }
};

using Machines = std::vector<Machine>;

Machines random_machines(std::mt19937& random) {
  constexpr std::array kStates{"active", "active", "active", "drain", "pause"};
  Machines all;
  for (int region = 0, regions = 1 + draw(random, 3); region < regions; ++region)
    for (int zone = 0, zones = 1 + draw(random, 3); zone < zones; ++zone)
      for (int node = 0, nodes = 1 + draw(random, 3); node < nodes; ++node)
        all.push_back({fmt::format("n{}", all.size()), fmt::format("r{}", region), fmt::format("r{}.z{}", region, zone),
                       all.empty() || draw(random, 4) == 0, kStates.at(static_cast<std::size_t>(draw(random, 5)))});
  return all;
}

std::string spec_of(const Machines& all) {
  std::string spec;
  for (const Machine& each : all)
    spec += fmt::format("[[{}.nodes]]\nhostname = '{}'\nrole = '{}'\navailability = '{}'\n", each.zone, each.name,
                        each.manager ? "manager" : "worker", each.availability);
  return spec;
}

std::string swarm_of(const Machines& all) {
  std::vector<planner::test::TestNode> nodes;
  for (const Machine& each : all)
    nodes.push_back(
        {each.name, each.manager, {{"region", each.region}, {"zone", each.zone}}, false, each.availability});
  return planner::test::dump_of(nodes);
}

int left_without(const Machines& all, const std::string& lost) {
  return static_cast<int>(std::ranges::count_if(all, [&](const Machine& each) {
    return each.runs_tasks() && each.name != lost && each.zone != lost && each.region != lost;
  }));
}

nlohmann::json counted_by_trying(const Machines& all) {
  std::map<std::string, std::set<std::string>> levels;
  for (const Machine& each : all) {
    levels["node"].insert(each.name);
    levels["zone"].insert(each.zone);
    levels["region"].insert(each.region);
  }
  const int total = left_without(all, "");
  std::map<std::string, int> left;
  std::set<std::string> fatal;
  for (const auto& [level, ids] : levels)
    for (const std::string& id : ids) {
      const int now = left_without(all, id);
      if (ids.size() > 1) left[level] = std::min(left.try_emplace(level, now).first->second, now);
      if (level != "node" && now == 0 && total > 0) fatal.insert(id);
    }
  return {{"total", total}, {"left", left}, {"fatal", fatal}};
}

TEST_CASE("the workers that a loss leaves are those that trying each loss leaves, in a spec and in a running Swarm") {
  const GivenStack given("");
  std::mt19937 random(7);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the cases must repeat
  for (int round = 0; round < 60; ++round) {
    const Machines all = random_machines(random);
    INFO(spec_of(all));
    given.folder.write("cluster.toml", spec_of(all));
    given.folder.write("swarm.json", swarm_of(all));
    const std::string zone = all.at(static_cast<std::size_t>(draw(random, static_cast<int>(all.size())))).zone;
    for (const char* file : {"cluster.toml", "swarm.json"}) {
      CHECK(GivenStack::json_of({"report", file})["workers"] == counted_by_trying(all));
      CHECK(GivenStack::json_of({"simulate", file, "--fail", zone})["workers"]["left"] == left_without(all, zone));
    }
  }
}

std::string zones(int a, int b, int c) {
  return fmt::format(
      "[fra]\na = {{ managers = 1, workers = {} }}\nb = {{ managers = 1, workers = {} }}\n"
      "c = {{ managers = 1, workers = {} }}\n",
      a, b, c);
}

std::map<std::string, std::string> severities_in(const GivenStack& given, const std::string& spec) {
  given.folder.write("cluster.toml", spec);
  std::map<std::string, std::string> found;
  const nlohmann::json linted = GivenStack::json_of({"lint", "cluster.toml"});
  for (const nlohmann::json& finding : linted["findings"]) found[finding["rule"]] = finding["severity"];
  return found;
}

TEST_CASE("a zone with all workers is a warning, an error against a goal, and a hint with more than two thirds") {
  using Found = std::map<std::string, std::string>;
  const GivenStack given("");
  CHECK(severities_in(given, zones(4, 1, 1)).empty());
  CHECK(severities_in(given, zones(5, 1, 1)) == Found{{"workers-mostly-in-one-zone", "info"}});
  CHECK(severities_in(given, zones(6, 0, 0)) == Found{{"workers-in-one-domain", "warning"}});
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "LOSING fra.a LEAVES NO WORKER"));
  CHECK(run({"simulate", "--fail", "fra.a"}).code == 0);
  const std::string goal = "[goals]\napplication = { zone = 1 }\n";
  CHECK(severities_in(given, zones(6, 0, 0) + goal)["application-goal-missed"] == "error");
  CHECK(run({"simulate", "--fail", "fra.a"}).code == 1);
  CHECK(severities_in(given, zones(2, 2, 2) + goal).empty());
}

TEST_CASE("an autoscaled pool that may be empty helps only if it lies outside the lost zone") {
  const GivenStack given("");
  const std::string rest = "c = { managers = 1 }\n[goals]\napplication = { zone = 1 }\n";
  const std::string inside =
      "[fra]\na = { managers = 1, workers = [{ count = 6 }, { min = 0 }] }\nb = { managers = 1 }\n";
  CHECK(severities_in(given, inside + rest)["application-goal-missed"] == "error");
  CHECK(run({"simulate", "--fail", "fra.a"}).code == 1);
  const std::string outside = "[fra]\na = { managers = 1, workers = 6 }\nb = { managers = 1, workers = { min = 0 } }\n";
  CHECK(severities_in(given, outside + rest)["goal-not-checked"] == "error");
  CHECK(run({"lint"}).code == 1);
  CHECK(run({"simulate", "--fail", "fra.a"}).code == 0);
}

}  // namespace
}  // namespace cli::test::workers_test
