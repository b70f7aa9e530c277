#include <doctest/doctest.h>

#include "planner/output/scripts/script_files.hpp"
#include "tests/support/layout.hpp"
#include "tests/support/report_fixture.hpp"
#include "tests/support/repository.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::services_script_test {

using test::contains;

namespace {

/// All hosts share one home directory.
const std::string kHere = "SWARMPLAN_ON=" + repository("tests/support/fake_docker/on") + " HOME=\"$PWD/home\"";

std::string services_of(const model::Cluster& cluster) {
  report::Report report;
  report.facts.cluster = cluster;
  return scripts::emit_services_script(report);
}

model::Cluster four_hosts() {
  model::Cluster cluster = test::layout({{"fra.a", 0, 1, 0, 2}, {"fra.b", 0, 1, 0, 2}});
  cluster.topology.nodes[model::NodeIndex(1)].address = "192.0.2.1";
  return cluster;
}

}  // namespace

TEST_CASE("services.sh starts compose.yml on every service host, one after another") {
  const std::string script = services_of(four_hosts());
  CHECK(test::shellcheck(script) == "");
  const test::FakeSwarm hosts;
  CHECK(contains(hosts.run(script, "", kHere).output, "there is no compose.yml"));
  hosts.write("compose.yml", "services: {}\n");
  hosts.write(".env", "APP_IMAGE=app:1\n");
  const test::Run looked = hosts.run(script, "--dry-run", kHere);
  CHECK(looked.code == 0);
  CHECK(contains(looked.output, "[4/4] fra-b-service-2 would get this compose.yml\n"));
  CHECK(hosts.calls("compose up") == 0);
  const test::Run run = hosts.run(script, "", kHere);
  REQUIRE_MESSAGE(run.code == 0, run.output);
  CHECK(contains(run.output, "[1/4] fra-a-service-1 runs its services\n"));
  CHECK(hosts.calls("192.0.2.1 compose up -d") == 1);
  CHECK(hosts.calls("fra-b-service-2 compose up -d") == 1);  // without an address
  CHECK(hosts.calls("compose up") == 4);
  CHECK(hosts.read("home/test/compose.yml") == "services: {}\n");
  CHECK(hosts.read("home/test/.env") == "APP_IMAGE=app:1\n");
  CHECK(contains(hosts.run(script, "--dry-run fra-a-service-2", kHere).output,
                 "[1/1] fra-a-service-2 has this compose.yml\n"));
  CHECK(hosts.run(script, "fra-a-loadbalancer-1", kHere).code == 2);
}

TEST_CASE("services.sh starts edge.yml on the service hosts of edges, also outside a Swarm") {
  model::Cluster cluster = four_hosts();
  for (model::Place& place : cluster.topology.places) place.edge = place.id.starts_with("fra");
  CHECK_FALSE(scripts::missing_services_script(cluster).empty());
  cluster.services.emplace_back();
  cluster.services.back().edge = true;
  CHECK(scripts::missing_services_script(cluster).empty());
  const std::string script = services_of(cluster);
  CHECK(test::shellcheck(script) == "");
  const test::FakeSwarm hosts;
  hosts.write("compose.yml", "services: {}\n");
  CHECK(contains(hosts.run(script, "", kHere).output, "there is no edge.yml"));
  hosts.write("edge.yml", "services: {cache: {}}\n");
  const test::Run run = hosts.run(script, "", kHere);
  REQUIRE_MESSAGE(run.code == 0, run.output);
  CHECK(hosts.calls("compose up -d") == 4);
  CHECK(hosts.read("home/test/edge.yml") == "services: {cache: {}}\n");
  CHECK(contains(hosts.run(script, "--dry-run fra-a-service-2", kHere).output, "has this edge.yml\n"));
}

TEST_CASE("services.sh stops at the first host where Docker fails") {
  const test::FakeSwarm hosts;
  hosts.write("compose.yml", "services: {}\n");
  hosts.write("fail", "fra-a-service-2 compose up*");
  hosts.write("fail_times", "1");
  const test::Run run = hosts.run(services_of(four_hosts()), "", kHere);
  CHECK(run.code == 1);
  CHECK(contains(run.output, "fra-a-service-2, fra-a-service-2: fake docker"));
  CHECK(contains(run.output, "stopped at host 2 of 4: the remaining hosts were not changed"));
  CHECK(hosts.calls("compose up") == 2);
}

}  // namespace planner::test::services_script_test
