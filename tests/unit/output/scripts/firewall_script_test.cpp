#include <doctest/doctest.h>

#include <algorithm>

#include "planner/output/scripts/firewall_flows.hpp"
#include "planner/output/scripts/script_files.hpp"
#include "tests/support/hostile_strings.hpp"
#include "tests/support/layout.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::firewall_script_test {
namespace {

using scripts::Origin;

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

model::Cluster with_addresses(model::Cluster cluster) {
  int count = 0;
  for (model::Node& node : cluster.topology.nodes) node.address = "192.0.2." + std::to_string(++count);
  return cluster;
}

model::Cluster balanced() { return with_addresses(test::layout({{"north.a", 1, 1, 2}, {"north.b", 1, 0, 2}})); }

stackfile::Stack publishing(std::vector<model::PortMapping> ports, std::vector<model::Role> on) {
  stackfile::Stack stack;
  stack.services.emplace_back();
  stack.services.front().ports = std::move(ports);
  stack.services.front().on = std::move(on);
  return stack;
}

/// The roles that accept this, such as "manager worker".
std::string receivers(const std::vector<scripts::Flow>& flows, Origin from, std::string_view protocol, int port) {
  std::string roles;
  for (const scripts::Flow& flow : flows) {
    if (flow.from != from || flow.protocol != protocol || std::ranges::find(flow.ports, port) == flow.ports.end())
      continue;
    for (const model::Role role : flow.to) roles += (roles.empty() ? "" : " ") + std::string(model::name_of(role));
  }
  return roles;
}

std::string firewall_of(const model::Cluster& cluster, const stackfile::Stack& stack = {}) {
  report::Report report;
  report.facts.cluster = cluster;
  report.facts.stack = stack;
  return scripts::emit_firewall_script(report);
}

}  // namespace

TEST_CASE("clients use load balancers, and every node where there is none or one of which no address is known") {
  model::Cluster cluster = balanced();
  const stackfile::Stack stack = publishing({{80, 8080}, {81, {}}}, {model::Role::worker});
  std::vector<scripts::Flow> flows = scripts::flows_of(cluster, stack);
  CHECK(receivers(flows, Origin::anyone, "tcp", 8080) == "loadbalancer");
  CHECK(receivers(flows, Origin::loadbalancers, "tcp", 8080) == "manager worker service");
  CHECK(receivers(flows, Origin::anyone, "tcp", 80).empty());
  for (model::Place& place : cluster.topology.places)
    if (place.id == "north.b") place.endpoint = "lb.example.org";
  flows = scripts::flows_of(cluster, stack);
  CHECK(receivers(flows, Origin::anyone, "tcp", 8080) == "manager loadbalancer worker service");
  CHECK(receivers(flows, Origin::loadbalancers, "tcp", 8080).empty());
  flows = scripts::flows_of(with_addresses(test::layout({{"north.a", 1, 0, 2}})), stack);
  CHECK(receivers(flows, Origin::anyone, "tcp", 8080) == "manager loadbalancer worker service");
}

TEST_CASE("a port in mode host is open where a task may run") {
  const stackfile::Stack stack =
      publishing({{53, 53, "udp", "host"}}, {model::Role::worker, model::Role::loadbalancer});
  const std::vector<scripts::Flow> flows = scripts::flows_of(balanced(), stack);
  CHECK(receivers(flows, Origin::anyone, "udp", 53) == "loadbalancer worker");
  CHECK(receivers(flows, Origin::loadbalancers, "udp", 53).empty());
}

TEST_CASE("port 53 is open at the addresses of the plan's own DNS servers alone") {
  model::Cluster cluster = balanced();
  cluster.dns.emplace();
  CHECK_FALSE(has(firewall_of(cluster), "dport { 53 }"));
  cluster.dns->servers = {"203.0.113.9", "ns.example.org"};  // machines that the plan does not know
  CHECK_FALSE(has(firewall_of(cluster), "dport { 53 }"));
  const model::NodeIndex manager = model::managers_of(cluster.topology).front();
  cluster.topology.nodes[manager].public_address = "2001:db8::53";
  cluster.dns->servers.push_back("2001:db8::53");
  const std::string script = firewall_of(cluster);
  CHECK(has(script,
            "set name_servers6 {\n    type ipv6_addr; flags interval; auto-merge\n    elements = { 2001:db8::53 }"));
  for (const std::string rule :
       {"ip daddr @name_servers4 udp dport { 53 } accept", "ip6 daddr @name_servers6 tcp dport { 53 } accept"}) {
    CAPTURE(rule);
    const std::size_t at = script.find(rule);
    REQUIRE(at != std::string::npos);
    CHECK(script.find(rule, at + 1) == std::string::npos);  // no other role
  }
}

TEST_CASE("the overlay port is that of the spec, and tunnels end at public addresses if all are known") {
  model::Cluster cluster = balanced();
  cluster.network.data_path_port = 7777;
  cluster.network.wireguard_port = 51820;
  CHECK(receivers(scripts::flows_of(cluster, {}), Origin::swarm, "udp", 4789).empty());
  CHECK(receivers(scripts::flows_of(cluster, {}), Origin::swarm, "udp", 7777) == "manager loadbalancer worker service");
  CHECK(receivers(scripts::flows_of(cluster, {}), Origin::swarm, "tcp", 2377) == "manager loadbalancer worker service");
  CHECK(receivers(scripts::flows_of(cluster, {}), Origin::anyone, "udp", 51820) ==
        "manager loadbalancer worker service");
  for (model::Node& node : cluster.topology.nodes) node.public_address = "198.51.100.1";
  CHECK(receivers(scripts::flows_of(cluster, {}), Origin::anyone, "udp", 51820).empty());
  CHECK(receivers(scripts::flows_of(cluster, {}), Origin::tunnel_ends, "udp", 51820) ==
        "manager loadbalancer worker service");
}

TEST_CASE("the port that DNS checks is open on the load balancers, once") {
  model::Cluster cluster = balanced();
  cluster.dns.emplace().check.port = 8080;
  for (const int published : {443, 8080}) {
    const stackfile::Stack stack = publishing({{80, published}}, {model::Role::worker});
    CHECK(receivers(scripts::flows_of(cluster, stack), Origin::anyone, "tcp", 8080) == "loadbalancer");
  }
}

TEST_CASE("the route back is asked for in prerouting alone, as Linux before 5.19 demands") {
  model::Cluster cluster = balanced();
  cluster.network.wireguard_port = 51820;
  const std::string rules = FakeSwarm().run(firewall_of(cluster), "--print worker").output;
  const std::size_t chain = rules.find("  chain forged {\n    type filter hook prerouting ");
  REQUIRE(chain != std::string::npos);
  CHECK(rules.find("fib saddr") > chain);
  CHECK(rules.rfind("fib saddr") < rules.find("\n  }", chain));
  CHECK_FALSE(has(rules, "jump forged"));
}

TEST_CASE("there is no firewall without the addresses of all nodes") {
  model::Cluster cluster = balanced();
  CHECK(scripts::unknown_addresses(cluster).empty());
  model::Cluster scaling = cluster;
  scaling.topology.pools.back().scaling.emplace();
  scaling.topology.pools.back().match = "192.0.2.0/24";
  CHECK(scripts::unknown_addresses(scaling).empty());
  CHECK(scripts::addresses_of(scaling, Origin::swarm).v4.back() == "192.0.2.7");
  CHECK(std::ranges::count(scripts::addresses_of(scaling, Origin::swarm).v4, "192.0.2.0/24") == 1);
  scaling.topology.pools.back().match = "engine.labels.a=b";
  CHECK(has(scripts::unknown_addresses(scaling), "the worker pool of north.b scales"));
  cluster.topology.nodes.back().address = "::::";
  CHECK(
      has(scripts::unknown_addresses(cluster), "1 of 7 nodes have no `address`, " + cluster.topology.nodes.back().id));
}

TEST_CASE("hostile names stay data") {
  std::vector<std::string> hostile = test::hostile_strings();
  hostile.insert(hostile.end(),
                 {"$(echo x >broken)", "`echo x >broken`", "'; echo x >broken; '", "END\n}\necho x >broken"});
  const int count = static_cast<int>(hostile.size());
  model::Cluster cluster = with_addresses(test::layout({{"north.a", 1, 0, count}}));
  cluster.name = "a\nEND\necho x >broken";
  cluster.network.wireguard_port = 51820;  // the operator then uses public addresses, which may be names
  for (int i = 0; i < count; ++i)
    cluster.topology.nodes[model::NodeIndex(i + 1)].public_address = hostile[static_cast<std::size_t>(i)];
  const std::string script = firewall_of(cluster);
  CHECK(test::shellcheck(script) == "");
  const FakeSwarm files;
  const Run printed = files.run(script, "--print worker");
  CHECK_MESSAGE(printed.code == 0, printed.output);
  CHECK(has(printed.output, "set swarm4"));
  CHECK(!has(printed.output, "broken"));
  for (const char* unknown : {"--print nobody", "--print ''", "nobody", "''", "--wait 0"})
    CHECK_MESSAGE(files.run(script, unknown).code == 2, unknown);
  const Run failed = files.run(script, "", "SWARMPLAN_ON=false");
  CHECK(failed.code == 1);
  CHECK(has(failed.output, std::to_string(count + 1) + " of " + std::to_string(count + 1) + " machines failed"));
  CHECK(files.read("broken").empty());
}

TEST_CASE("firewall.sh has no findings of shellcheck, and grows by a line of names and addresses") {
  const model::Cluster documents = with_addresses(test::documents_layout());
  const std::string script = firewall_of(documents, publishing({{80, 80}}, {model::Role::worker}));
  CHECK(test::shellcheck(script) == "");
  const std::size_t nodes = documents.topology.nodes.size();
  CHECK(script.size() < firewall_of(balanced()).size() + nodes * 100);
}

}  // namespace planner::test::firewall_script_test
