// RUNBOOK.md has the hosts of the layout, and only the sections that apply to it.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/report/report_formats.hpp"
#include "tests/support/report_fixture.hpp"

namespace planner::test::runbook_markdown_test {
namespace {

report::Report documents() {
  report::Report report = report_of(test::documents_layout());
  model::Service app;
  app.name = "app";
  app.replicas = 3;
  report.facts.stack.services = {app};
  return report;
}

/// Returns the runbook for three zones with ZooKeeper. In the spec, `head` follows the name of the cluster.
std::string with_zookeeper(const std::string& head = "") {
  std::string spec = "[cluster]\nname = \"shop\"\n" + head;
  for (const int zone : {1, 2, 3})
    spec += fmt::format(R"([eu.z{0}]
nodes = [{{ hostname = "m{0}", role = "manager", address = "172.30.0.{0}", public = "192.0.2.{0}" }},
         {{ hostname = "w{0}", role = "worker", address = "172.30.1.{0}", public = "192.0.2.1{0}" }}]
)",
                        zone);
  spec += "[services.zk]\nimage = \"zookeeper:3.9\"\nreplicas = 3\n[quorums.zk]\nservices = [\"zk\"]\n";
  const pipeline::Assessed assessed = pipeline::assess(spec, "cluster.toml");
  REQUIRE(assessed.report);
  return emit::emit_runbook_markdown(*assessed.report);
}

/// Returns true if the section with this heading has these texts, in this order.
bool in_order(const std::string& text, std::string_view heading, std::initializer_list<std::string_view> parts) {
  std::size_t at = text.find("# " + std::string(heading));
  const std::size_t end = text.find("\n#", at);
  for (const std::string_view part : parts) at = text.find(part, at);
  return at < end;
}

}  // namespace

TEST_CASE("the runbook has this layout's host names") {
  const std::string text = emit::emit_runbook_markdown(documents());
  CHECK(contains(text, "Fewer than 7 of 12 managers are up and see each other."));
  CHECK(contains(text, "- Without `us`, 6 managers are left: start 1 of its 6.\n"));
  CHECK(contains(text, "| eu.south.az-3 | eu-south-az-3-manager-1 | not in the spec |\n"));
  CHECK(contains(text,
                 "```sh\nssh eu-north-az-1-manager-1 docker swarm init --force-new-cluster --advertise-addr "
                 "ITS-IP:2377\n```\n"));
  CHECK(contains(
      text,
      "ssh eu-north-az-1-manager-1 docker node rm --force us-west-az-1-manager-1 us-west-az-3-manager-1 "
      "us-west-az-3-manager-2 us-east-az-1-manager-1 us-east-az-1-manager-2 us-east-az-3-manager-1 us-west-az-1-"));
  CHECK(contains(text, "ssh eu-north-az-1-manager-1 docker info --format '{{.Swarm.NodeAddr}}'\n"));
  CHECK(contains(text, "until 11 nodes are managers again"));
  CHECK(contains(text, "docker service update --force test_app\n"));
  CHECK(text.find("### 1. Start managers first") < text.find("--force-new-cluster"));
}

TEST_CASE("a permanent loss: fence, restart the others, copy, take over, and check the others") {
  report::Report report = documents();
  for (const model::NodeIndex i : report.facts.cluster.topology.nodes.indices())
    report.facts.cluster.topology.nodes[i].address = fmt::format("10.0.0.{}", i.value());
  const std::string text = emit::emit_runbook_markdown(report);
  const std::size_t us = text.find("#### If `us` is lost permanently");
  const std::size_t eu = text.find("#### If `eu` is lost permanently");
  REQUIRE(eu != std::string::npos);
  const std::string steps = text.substr(us, eu - us);
  std::size_t before = 0;
  for (const char* step :
       {"power off `us-west-az-1-manager-1`", "sudo grep -c ENCRYPTED", "restart docker on the other survivors**",
        "ssh 10.0.0.50 sudo cp -a /var/lib/docker/swarm ",
        "ssh 10.0.0.50 docker swarm init --force-new-cluster --advertise-addr 10.0.0.50:2377\n",
        "ssh 10.0.0.50 sudo systemctl restart docker\n", "ssh 10.0.0.50 docker node ls\n",
        "ssh 10.0.0.50 docker node rm --force us-west-az-1-manager-1", "**i. Check the other survivors**",
        "must print `active/true`", "docker info --format '{{.Swarm.LocalNodeState}}/{{.Swarm.ControlAvailable}}'\n"}) {
    INFO(step);
    const std::size_t at = steps.find(step);
    REQUIRE(at != std::string::npos);
    CHECK(at > before);
    before = at;
  }
  // Of six survivors one takes over; no command of one side is among those of the other.
  std::size_t checks = 0;
  for (std::size_t at = steps.find("docker info"); at != std::string::npos; at = steps.find("docker info", at + 1))
    ++checks;
  CHECK(checks == 5);
  CHECK_FALSE(contains(steps, "ssh 10.0.0.0 "));
  // A survivor that is stuck leaves only when the leader has let it go.
  CHECK(text.find("ssh LEADER docker node rm --force NAME") < text.find("ssh HOST docker swarm leave --force"));
}

TEST_CASE("the runbook of a safe layout names no side, of one manager no force") {
  const std::string safe =
      emit::emit_runbook_markdown(report_of(test::layout({{"r.a", 1, 0, 1}, {"r.b", 1, 0, 1}, {"r.c", 1, 0, 1}})));
  CHECK(contains(safe, "ssh HOST docker swarm init --force-new-cluster --advertise-addr ITS-IP:2377\n"));
  CHECK(contains(safe, "docker node rm --force NODE"));
  const std::string one = emit::emit_runbook_markdown(report_of(test::layout({{"r.a", 1, 0, 1}})));
  CHECK(contains(one, "No manager is left to take over"));
  CHECK_FALSE(contains(one, "After any loss"));
  CHECK_FALSE(contains(one, "Take over**"));
  CHECK_FALSE(contains(one, "A manager does not print"));
}

TEST_CASE("after a takeover: services that only the lost nodes can run, and data that stayed there") {
  const char* const spec = R"([cluster]
name = "shop"
[r]
a = { managers = 2, workers = 1 }
b = { managers = 1, workers = 1 }
[services.pinned]
image = "x/pinned:1"
replicas = 1
where = "node.labels.zone == r.a"
[services.data]
image = "x/data:1"
replicas = 1
volumes = ["files:/data"]
)";
  const std::string text = emit::emit_runbook_markdown(*pipeline::assess(spec, "cluster.toml").report);
  CHECK(contains(text, "- Without `r.a`, `shop_pinned` cannot run: only nodes there meet the constraints.\n"));
  CHECK(contains(text, "`shop_data` keeps data on the disk of a node"));
  CHECK(contains(text, "ssh LEADER docker stack services shop\n"));
}

TEST_CASE("a loss that leaves no manager to spare has steps of its own") {
  const std::string three =
      emit::emit_runbook_markdown(report_of(test::layout({{"r.a", 1, 0, 1}, {"r.b", 1, 0, 1}, {"r.c", 1, 0, 1}})));
  CHECK(
      contains(three, "## Managers are down, and the Swarm has a leader\n\nAfter the loss of one zone or one node, "));
  CHECK(contains(three, "- zone: `r.a`, `r.b`, `r.c`\n- node: any manager\n"));
  const std::string uneven =
      emit::emit_runbook_markdown(report_of(test::layout({{"r.a", 2, 0, 1}, {"r.b", 2, 0, 1}, {"r.c", 1, 0, 1}})));
  CHECK(contains(uneven, "After the loss of one zone, the Swarm still has a leader, with 3 of 5 managers"));
  CHECK(contains(uneven, "- zone: `r.a`, `r.b`\n\n"));
  CHECK(three.find("docker node demote DEAD") < three.find("docker node rm --force NODE"));
  CHECK_FALSE(contains(emit::emit_runbook_markdown(report_of(test::layout({{"r.a", 1, 0, 1}}))),
                       "Managers are down, and the Swarm has a leader"));
}

TEST_CASE("managers that run and do not count: certificates") {
  const std::string text = emit::emit_runbook_markdown(documents());
  CHECK(text.find("sudo grep -c ENCRYPTED") < text.find("--force-new-cluster"));
  CHECK(contains(text, "### 7. A manager runs, but has not rejoined"));
  CHECK(contains(text, "ssh HOST docker info --format '{{.Swarm.Error}}'\n"));
  CHECK(text.find("sudo rm /var/lib/docker/swarm/docker-state.json") > text.find("certificate has expired"));
  CHECK(contains(text, "### 8. Rebalance the tasks"));
}

TEST_CASE("one task is even, and a task with data is not moved") {
  const pipeline::Assessed assessed = pipeline::assess(R"([cluster]
name = "shop"
[fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }
[services.api]
image = "api:1"
replicas = 6
[services.one]
image = "one:1"
replicas = 1
[services.files]
image = "files:1"
replicas = 3
volumes = ["data:/data"]
)",
                                                       "cluster.toml", {}, {});
  REQUIRE(assessed.report);
  const std::string text = emit::emit_runbook_markdown(*assessed.report);
  CHECK(contains(text, "docker service update --force shop_api\n"));
  CHECK_FALSE(contains(text, "--force shop_one"));
  CHECK_FALSE(contains(text, "--force shop_files"));
  CHECK(contains(text, "Do not force an update of `shop_files`: a task that moves to another node leaves its data"));
}

TEST_CASE("on an autolocked Swarm nobody is sent to force a new cluster") {
  report::Report report = documents();
  report.facts.cluster.autolock = true;
  const std::string text = emit::emit_runbook_markdown(report);
  CHECK(contains(text, "asks for the unlock key when it has started"));
  CHECK_FALSE(contains(text, "Take over**"));
  CHECK(text.find("ssh HOST docker swarm leave --force") < text.find("./bootstrap.sh\n", text.find("a new Swarm")));
  CHECK(contains(text, "### 3. A manager runs, but has not rejoined"));
  const std::string shown = report::emit_details_text(report);
  CHECK(contains(shown, "The Swarm is autolocked"));
  CHECK_FALSE(contains(shown, "docker swarm init"));
}

TEST_CASE("the runbook says how to back up the state, and speaks of autolock only where it is on") {
  report::Report report = documents();
  const std::string open = emit::emit_runbook_markdown(report);
  const std::size_t backup = open.find("## Back up the state of the Swarm");
  REQUIRE(backup != std::string::npos);
  CHECK(open.find("systemctl stop", backup) < open.find("-czf - swarm", backup));
  CHECK(open.find("-xzf -", backup) < open.find("--force-new-cluster", backup));
  CHECK_FALSE(contains(open, "autolock"));
  CHECK_FALSE(contains(open, "unlock"));
  report.facts.cluster.autolock = true;
  const std::string locked = emit::emit_runbook_markdown(report);
  CHECK(contains(locked, "ssh -t HOST docker swarm unlock\n"));
  CHECK(locked.find("--autolock=false", locked.find("## Back up")) < locked.find("-czf - swarm"));
}

TEST_CASE("before a promotion: what runs on the worker, and its firewall") {
  const std::string text = with_zookeeper();
  for (const char* heading : {"Managers are down, and the Swarm has a leader", "4. Replace the dead managers"})
    CHECK(in_order(text, heading,
                   {"stops its containers", "a member of a data quorum (`zk`)", "ssh HOST docker ps\n",
                    "ssh HOST sudo systemctl restart docker\n", "2377/tcp", "`./firewall.sh NAME`", "node promote"}));
  CHECK_FALSE(contains(emit::emit_runbook_markdown(documents()), "firewall.sh"));  // That plan has no firewall script.
}

TEST_CASE("the members of a data quorum get no forced update") {
  const std::string text = with_zookeeper();
  CHECK_FALSE(contains(text, "docker service update"));
  CHECK(contains(text, "Do not force an update of `shop_zk`: it restarts the members of a data quorum"));
}

TEST_CASE("a backup is restored even if its certificate has expired") {
  for (const char* head : {"", "autolock = true\n"})
    CHECK(in_order(with_zookeeper(head), "Restore the state",
                   {"-xzf -", "rm /var/lib/docker/swarm/docker-state.json", "systemctl start", "--force-new-cluster",
                    "-checkend", "systemctl restart"}));
}

TEST_CASE("an autolocked Swarm is restored if there is a backup, and copied before it is given up") {
  const std::string text = with_zookeeper("autolock = true\n");
  CHECK(in_order(text, "2. Only if they never come back",
                 {"\"Restore the state from a backup\"", "**b. Copy the state", "cp -a", "**c. Leave the old Swarm"}));
  CHECK(in_order(text, "Restore the state", {"b and c of step 2", "--force-new-cluster", "--autolock=true"}));
}

TEST_CASE("with tunnels, the address for ssh is never advertised") {
  const std::string text = with_zookeeper("[network]\nwireguard_port = 51820\n");
  CHECK_FALSE(contains(text, "--advertise-addr HOST"));
  CHECK(contains(text, "ssh HOST docker swarm init --force-new-cluster --advertise-addr TUNNEL-IP:2377\n"));
  CHECK(contains(text, "`./wireguard.sh --accept-new-keys`"));
  CHECK_FALSE(contains(with_zookeeper(), "tunnel"));
}

}  // namespace planner::test::runbook_markdown_test
