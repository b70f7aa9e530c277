#include "planner/input/guesses/explain_guesses.hpp"

#include <doctest/doctest.h>

#include "planner/commands/pipeline/assess.hpp"
#include "tests/support/spec_meaning.hpp"

namespace planner::test::explain_guesses_test {
namespace {

const std::string kZone = "[eu.west.a]\nmanagers = 1\n";

/// Returns the fix of the only error.
std::string fix_for(const std::string& guess) {
  const layout::Reading reading = guesses::read_spec_with_advice(guess, "cluster.toml");
  INFO(guess);
  REQUIRE(reading.findings.size() == 1);
  return reading.findings.front().help;
}

/// Returns `before` with the lines that the fix prints for `wrong` in its place.
std::string pasted(const std::string& before, const std::string& wrong) {
  const std::string fix = fix_for(before + wrong);
  REQUIRE(fix.find('\n') != std::string::npos);
  return before + fix.substr(fix.find('\n') + 1) + "\n";
}

TEST_CASE("the fix for workers with a GPU labels the same machines, however large the other pool is") {
  const std::string before = "[services.infer]\nimage = 'infer:1'\nconstraints = ['node.labels.gpu == true']\n" + kZone;
  for (const std::string key : {"gpu", "gpus", "gpu_workers", "gpu_nodes"})
    for (const int others : {0, 4, 5}) {
      const std::string workers = others == 0 ? "" : "workers = " + std::to_string(others) + "\n";
      const model::Cluster cluster = valid_spec(pasted(before, workers + key + " = 2\n"));
      CHECK(eligible_hosts(cluster) == "eu-west-a-gpu-1;eu-west-a-gpu-2;");
      CHECK(std::ssize(cluster.topology.nodes) == 1 + others + 2);
      CHECK(cluster.topology.pools.back().generic.at(0).second == 1);
    }
}

TEST_CASE("the fix for a service that needs a GPU reserves it") {
  for (const auto& [value, count] : {std::pair("true", 1), std::pair("1", 1), std::pair("2", 2)}) {
    const model::Cluster cluster =
        valid_spec(pasted(kZone + "[services.infer]\nimage = 'infer:1'\n", std::string("gpu = ") + value + "\n"));
    const auto& [kind, amount] = cluster.services.at(0).reserve.value().generic.at(0);
    const bool is_reserved = *kind == "gpu" && *amount == count;
    CHECK(is_reserved);
  }
}

TEST_CASE("the fix for a service on one node allows only that node") {
  const std::string before = kZone + "workers = ['db.internal', 'other']\n[services.db]\nimage = 'db:1'\n";
  for (const std::string key : {"node", "host"})
    CHECK(eligible_hosts(valid_spec(pasted(before, key + " = 'db.internal'\n"))) == "db.internal;");
}

TEST_CASE("the fix for a port publishes that port") {
  const model::Cluster cluster = valid_spec(pasted(kZone + "[services.web]\nimage = 'web:1'\n", "port = 8080\n"));
  const model::PortMapping& port = cluster.services.at(0).ports.at(0);
  CHECK(*port.published == 8080);
  CHECK(*port.target == 8080);
}

TEST_CASE("any other guess gets the example of its table, which is valid beside a layout") {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"[goals]\nsurvive = ['zone']\n", "survive = { zone = 1 }"},
      {"survive = true\n", "survive = { zone = 1 }"},
      {"[database]\ntype = 'mariadb'\n", "engine = "},
      {"[ssh]\nuser = 'ubuntu'\n", "ssh_user = "},
      {"[[servers]]\nname = 'alpha'\n", "nodes = [{ hostname = "},
      {"[pools.gpu]\ncount = 2\n", "name = \"gpu\""},
      {"[eu.west.b]\nworkers = { count = 1, gpus = 1 }\n", "name = \"gpu\""},
  };
  for (const auto& each : cases) {
    const std::string fix = fix_for(each.first + kZone);
    const std::size_t example = fix.find("For example:\n");
    INFO(each.first, fix);
    REQUIRE(example != std::string::npos);
    CHECK(fix.find(each.second, example) != std::string::npos);
    valid_spec("[eu.west]\na = { managers = 1 }\nb = { managers = 1 }\n" + fix.substr(fix.find('\n', example)));
  }
}

TEST_CASE("an example is printed once, and not beside a fix that says what to write") {
  const layout::Reading reading = guesses::read_spec_with_advice(kZone + "[storage]\na = 1\nb = 2\n", "");
  CHECK(reading.findings.at(0).has_lines);
  CHECK_FALSE(reading.findings.at(1).has_lines);
  CHECK(fix_for(kZone + "wokers = 1\n").find('\n') == std::string::npos);
}

TEST_CASE("a layout that is refused causes no error in the goals") {
  CHECK(fix_for("survive = { zone = 1 }\n[fra]\nzones = 3\n").find("[eu.west.a]") != std::string::npos);
}

TEST_CASE("a mistake in the layout hides none in a service") {
  const std::string spec = kZone + "wokers = 1\n[services.web]\nimage = 'web:1'\nhealthcheck = { path = '/up' }\n";
  const pipeline::Opened opened = pipeline::open_layout(spec, "cluster.toml", {});
  std::vector<int> lines;
  for (const text::Finding& error : opened.errors) lines.push_back(error.where.line);
  CHECK(lines == std::vector<int>{3, 6});
}

TEST_CASE("a goal for racks in a layout without them shows how to write them") {
  const std::string spec = "[goals]\nsurvive = { rack = 1 }\n";
  CHECK(fix_for(spec + kZone).ends_with("[dc1.hall-a.racks.r1]"));
  CHECK(layout::read_cluster(spec + "[dc1.hall-a.racks.r1]\nmanagers = 1\n", "").cluster);
}

}  // namespace
}  // namespace planner::test::explain_guesses_test
