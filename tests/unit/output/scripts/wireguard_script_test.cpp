#include <doctest/doctest.h>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/scripts/script_files.hpp"
#include "tests/support/report_fixture.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::wireguard_script_test {
namespace {

report::Report planned(const std::string& nodes) {
  return *pipeline::assess("[network]\nwireguard_port = 51820\n" + nodes, "cluster.toml").report;
}

const std::string three_zones =
    "[fra]\na = { nodes = [{ hostname = \"a1\", role = \"manager\", address = \"10.9.0.1\", public = \"192.0.2.1\" }] "
    "}\n"
    "b = { nodes = [{ hostname = \"b1\", role = \"manager\", address = \"10.9.0.2\", public = \"192.0.2.2\" }] }\n"
    "c = { nodes = [{ hostname = \"c1\", role = \"manager\", address = \"10.9.0.3\" }] }\n";

}  // namespace

TEST_CASE("wireguard.sh prints the configuration of a node, with every peer that it can reach") {
  const std::string script = scripts::emit_wireguard_script(planned(three_zones));
  CHECK(shellcheck(script) == "");
  const FakeSwarm hosts;
  const Run run = hosts.run(script, "--print c1");
  REQUIRE_MESSAGE(run.code == 0, run.output);
  CHECK(contains(run.output, "Address = 10.9.0.3/32\nListenPort = 51820\nMTU = 1420\n"));
  CHECK(contains(run.output, "AllowedIPs = 10.9.0.1/32\nEndpoint = 192.0.2.1:51820\nPersistentKeepalive = 25\n"));
  CHECK(hosts.run(script, "--print nobody").code == 2);
  CHECK(hosts.run(script, "--prnt c1").code == 2);
  CHECK(hosts.run(script, "--print").code == 2);
}

TEST_CASE("the dry run of wireguard.sh fails if a node does not answer") {
  const Run run =
      FakeSwarm().run(scripts::emit_wireguard_script(planned(three_zones)), "--dry-run", "SWARMPLAN_ON=false");
  CHECK(run.code == 1);
  CHECK(contains(run.output, "3 of 3 nodes gave no key"));
}

TEST_CASE("without any address there is no wireguard.sh") {
  CHECK(contains(scripts::no_tunnels(planned("[fra]\na = { managers = 1 }\n").facts.cluster),
                 "no node has an `address`"));
  CHECK(scripts::no_tunnels(planned(three_zones).facts.cluster).empty());
}

TEST_CASE("the runbook and bootstrap.sh reach the nodes from outside the tunnels") {
  const report::Report report = planned(three_zones);
  CHECK(!contains(emit::emit_runbook_markdown(report), "ssh 10.9.0."));
  CHECK(contains(scripts::emit_bootstrap_script(report), " a1=192.0.2.1"));
}

}  // namespace planner::test::wireguard_script_test
