#include "planner/input/guesses/explain_guesses.hpp"

#include <doctest/doctest.h>

#include <utility>

namespace planner::test::explain_guesses_test {
namespace {

constexpr std::string_view kZones = "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\n";

/// Returns the lines to paste of all findings.
std::string lines_for(const std::string& guess) {
  const layout::Reading reading = guesses::read_spec_with_advice(guess, "cluster.toml");
  REQUIRE_FALSE(reading.cluster);
  std::string lines;
  for (const text::Finding& finding : reading.findings)
    if (finding.has_lines) lines += finding.help.substr(finding.help.find('\n') + 1) + "\n";
  return lines;
}

/// Lists each node as "HOST ROLE PLACE ADDRESS;".
std::string nodes_in(const std::string& spec) {
  const layout::Reading reading = layout::read_cluster(spec, "cluster.toml");
  REQUIRE(reading.cluster);
  const model::Topology& topology = reading.cluster->topology;
  std::string nodes;
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    nodes += node.id + " " + std::string(model::name_of(pool.role)) + " " + topology.places[pool.place].id + " " +
             node.address + ";";
  }
  return nodes;
}

TEST_CASE("the lines for a guessed layout are a valid spec with the same nodes") {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"[fra.a]\nmanagers = [{ name = 'm1', ip = '10.0.1.10' }]\nworkers = [{ name = 'w1', ip = '10.0.1.11' }]\n",
       "m1 manager fra.a 10.0.1.10;w1 worker fra.a 10.0.1.11;"},
      {"[[nodes]]\nname = 'm1'\nrole = 'manager'\nregion = 'fra'\nzone = 'a'\nip = '10.0.1.10'\n",
       "m1 manager fra.a 10.0.1.10;"},
      {"[fra.a]\nm1 = { role = 'manager', address = '10.0.1.10' }\n", "m1 manager fra.a 10.0.1.10;"},
      {"[hosts.m1]\nroles = ['worker', 'manager']\nsite = 'x'\n", "m1 manager main.x ;"},
      {"[regions.fra.zones.a]\nmanagers = 1\nworker_count = 1\n",
       "fra-a-manager-1 manager fra.a ;fra-a-worker-1 worker fra.a ;"},
      {"[[region]]\nname = 'fra'\n[[region.zone]]\nname = 'x'\nmanagers = 1\n", "fra-x-manager-1 manager fra.x ;"},
      {"[fra]\na = { workers = 1 }\ngpu = { workers = 1, zone = 'a' }\n",
       "fra-a-worker-1 worker fra.a ;fra-a-worker-2 worker fra.a ;"},
      {"[[zones]]\nmanagers = 1\n[[zones]]\nmanagers = 1\n",
       "main-a-manager-1 manager main.a ;main-b-manager-1 manager main.b ;"},
      {"[fra]\nzones = ['a', 'b']\nmanagers = 2\n", "fra-a-manager-1 manager fra.a ;fra-b-manager-1 manager fra.b ;"}};
  for (const auto& each : cases) {
    INFO(each.first, "\n", lines_for(each.first));
    CHECK(nodes_in(lines_for(each.first)) == each.second);
  }
}

TEST_CASE("the lines for a guessed setting have the author's values, and are valid beside the layout") {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"name = 'shop'\n", "[cluster]\nname = \"shop\"\n"},
      {"[goals]\nsurvive = 'zone'\n", "survive = { zone = 1 }\n"},
      {"[goals]\nsurvive = '3 nodes'\n", "survive = { node = 3 }\n"},
      {"[ssh]\nuser = 'ubuntu'\n", "[network]\nssh_user = \"ubuntu\"\n"},
      {"[defaults]\nworker = { cpu = 8, disk = '1T' }\n", "workers = { cpus = 8 }\n"},
      {"[defaults]\nworker_size = { cpus = 8 }\n", "workers = { cpus = 8 }\n"},
      {"[load_balancer]\ntype = 'haproxy'\ncount = 2\n",
       "b = { managers = 1, workers = 1, loadbalancer = { count = 1 } }\n"},
      {"[services.web]\nimage = 'web:1'\nzones = ['a']\n", "where = [\"node.labels.zone != fra.b\"]\n"},
      {"domain = 'shop.example.co.uk'\n", "zone = \"example.co.uk\"\n"},
      {"[managers]\ncpus = 2\ndrain = true\n", "managers = { cpus = 2, availability = \"drain\" }\n"},
      {"[ams]\nzones = ['a', 'b']\nworkers = { min = 2, max = 6 }\n", "b = { workers = { min = 1, max = 3 } }\n"},
      {"[services.web]\nimage = 'web:1'\nmemory = 128\nlimit = { memory = '2g' }\n",
       "reserve = { memory = \"128MiB\" }\n"},
      {"[services.web]\nimage = 'web:1'\nmemory = '1g'\nlimit = { memory = '2g' }\n", "limit = { memory = \"2g\" }\n"},
      {"[services.web]\nimage = 'web:1'\nconstraint = 'node.id == a'\n", "where = \"node.id == a\"\n"},
      {"[ams]\na = { workers = 2, gpu = 1 }\n",
       "workers = [2, { count = 1, generic = { gpu = 1 }, labels = { gpu = \"true\" } }]"},
      {"[services.web]\nimage = 'web:1'\nport = 81\nhealthcheck = '/up?a&b'\n", "curl -f 'http://localhost:81/up?a&b'"},
      {"[services.web]\nimage = 'web:1'\nport = 80\n", "ports = [\"80:80\"]\n"}};
  for (const auto& each : cases) {
    const std::string lines = lines_for(each.first + std::string(kZones));
    INFO(each.first, "\n", lines);
    CHECK(lines.find(each.second) != std::string::npos);
  }
}

TEST_CASE("a pool beside the zones becomes a pool in each of them") {
  const std::string lines =
      lines_for(std::string(kZones) + "[pools.gpu]\nzones = ['a', 'fra-b']\ncount = 2\ngpus = 1\n");
  INFO(lines);
  CHECK(lines.find("generic = { gpu = 1 }") != std::string::npos);
  CHECK(nodes_in(lines).find("fra-b-worker-2 ") != std::string::npos);
}

TEST_CASE("one kind of mistake gets one finding, however often it is made") {
  std::string guess;
  for (const char* zone : {"a", "b", "c"})
    guess += std::string("[fra.") + zone + "]\nmanagers = [{ name = 'm" + zone + "' }]\n";
  CHECK(guesses::read_spec_with_advice(guess, "cluster.toml").findings.size() == 1);
}

TEST_CASE("keys and forms of Compose are no mistakes beside another one") {
  const std::string service =
      "[services.web]\nimage = 'web:1'\nenvironment = ['A=1']\nrestart = 'always'\nlabels = ['a=b']\ncpus = 1\n"
      "ports = [{ target = 80, published = '80' }]\ndeploy = { mode = 'global' }\n";
  CHECK(guesses::read_spec_with_advice("name = 'shop'\n" + std::string(kZones) + service, "").findings.size() == 1);
}

TEST_CASE("a goal for racks in a layout without them shows how to write them") {
  const std::string spec = "[goals]\nsurvive = { rack = 1 }\n";
  CHECK(guesses::read_spec_with_advice(spec + std::string(kZones), "")
            .findings.at(0)
            .help.ends_with("[dc1.hall-a.racks.r1]"));
  CHECK(layout::read_cluster(spec + "[dc1.hall-a.racks.r1]\nmanagers = 1\n", "").cluster);
}

TEST_CASE("a valid spec is read as it is, and a service without replicas has one") {
  const layout::Reading reading =
      guesses::read_spec_with_advice(std::string(kZones) + "[services.web]\nimage = 'web:1'\n", "cluster.toml");
  REQUIRE(reading.cluster);
  CHECK(reading.cluster->services.at(0).count() == 1);
}

}  // namespace
}  // namespace planner::test::explain_guesses_test
