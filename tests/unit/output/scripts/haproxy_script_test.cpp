#include <doctest/doctest.h>

#include "planner/output/scripts/script_files.hpp"
#include "tests/support/layout.hpp"
#include "tests/support/report_fixture.hpp"
#include "tests/unit/output/scripts/fake_swarm.hpp"

namespace planner::test::haproxy_script_test {

using test::contains;

namespace {

model::Service publishing(std::vector<model::PortMapping> ports) {
  model::Service service;
  service.name = "web";
  service.on = {model::Role::service};
  service.ports = std::move(ports);
  return service;
}

/// The k-th node has the address 192.0.2.k, from 1.
model::Cluster balanced(const std::vector<test::ZoneLine>& zones) {
  model::Cluster cluster = test::layout(zones);
  int count = 0;
  for (model::Node& node : cluster.topology.nodes) node.address = "192.0.2." + std::to_string(++count);
  cluster.services = {publishing({{8080, 80}, {8443, 443}, {53, 53, "udp"}})};
  return cluster;
}

model::Cluster three_zones() { return balanced({{"fra.a", 0, 1, 0, 2}, {"fra.b", 0, 1, 0, 1}, {"hel.a", 0, 0, 0, 1}}); }

std::string script_of(const model::Cluster& cluster) {
  report::Report report;
  report.facts.cluster = cluster;
  return scripts::emit_haproxy_script(report);
}

std::string printed(const model::Cluster& cluster, const std::string& host) {
  const test::Run run = test::FakeSwarm().run(script_of(cluster), "--print " + host);
  CHECK(run.code == 0);
  return run.output;
}

}  // namespace

TEST_CASE("haproxy.sh: a zone's own hosts come first, then its region, then other regions") {
  const model::Cluster cluster = three_zones();
  CHECK(scripts::missing_haproxy_script(cluster) == "");
  CHECK(test::shellcheck(script_of(cluster)) == "");
  const std::string text = printed(cluster, "fra-a-loadbalancer-1");
  CHECK(contains(text,
                 "  use_backend 443:fra.a if { nbsrv(443:fra.a) gt 0 }\n"
                 "  use_backend 443:fra if { nbsrv(443:fra) gt 0 }\n"
                 "  use_backend 443:hel if { nbsrv(443:hel) gt 0 }\n"
                 "  default_backend 443:fra.a\n"));
  CHECK(contains(text,
                 "backend 443:fra.a\n  mode tcp\n"
                 "  server fra-a-service-1 192.0.2.2:443 check\n  server fra-a-service-2 192.0.2.3:443 check\n\n"
                 "backend 443:fra\n  mode tcp\n  server fra-b-service-1 192.0.2.5:443 check\n\n"
                 "backend 443:hel\n  mode tcp\n  server hel-a-service-1 192.0.2.6:443 check\n"));
  CHECK(contains(text, "frontend 80\n  mode http\n"));
  CHECK_FALSE(contains(text, "frontend 53"));
  CHECK(contains(script_of(cluster), "# Not balanced, because HAProxy passes on TCP only: 53/udp of web\n"));
}

TEST_CASE("haproxy.sh: an edge goes to the load balancers of its homes, in failover order") {
  model::Cluster cluster = balanced({{"fra.a", 1, 1, 0, 0}, {"hel.a", 0, 1, 0, 0}, {"lis.a", 0, 1, 0, 0}});
  model::Topology& topology = cluster.topology;
  CHECK(contains(scripts::missing_haproxy_script(cluster), "routing mesh"));
  topology.places[model::PlaceIndex(4)].edge = topology.places[model::PlaceIndex(5)].edge = true;
  topology.places[model::PlaceIndex(4)].home = {model::PlaceIndex(2), model::PlaceIndex(0)};
  CHECK(scripts::missing_haproxy_script(cluster) == "");
  const std::string text = printed(cluster, "lis-a-loadbalancer-1");
  CHECK(contains(text,
                 "  use_backend 80:hel if { nbsrv(80:hel) gt 0 }\n  use_backend 80:fra if { nbsrv(80:fra) gt 0 }\n"));
  CHECK(contains(text, "  server hel-a-loadbalancer-1 192.0.2.3:80 check\n"));
  topology.places[model::PlaceIndex(0)].endpoint = "lb.example";
  CHECK(contains(printed(cluster, "lis-a-loadbalancer-1"),
                 "  server fra lb.example:80 check resolvers system init-addr last,libc,none resolve-prefer ipv4\n"));
  topology.nodes.back().address = "2001:db8::4";
  CHECK(contains(printed(cluster, "lis-a-loadbalancer-1"), " resolve-prefer ipv6\n"));
  CHECK(contains(text, " level admin expose-fd listeners\n"));
  const test::Run of_swarm = test::FakeSwarm().run(script_of(cluster), "--print hel-a-loadbalancer-1");
  CHECK(of_swarm.code == 2);
  CHECK(contains(of_swarm.output, "hel-a-loadbalancer-1 is not a load balancer that this plan configures"));
}

TEST_CASE("haproxy.sh: an edge serves what runs there, and falls back on its homes") {
  model::Cluster cluster = balanced({{"fra.a", 0, 1, 0, 1}, {"lis.a", 0, 1, 0, 1}});
  model::Topology& topology = cluster.topology;
  topology.places[model::PlaceIndex(2)].edge = topology.places[model::PlaceIndex(3)].edge = true;
  topology.places[model::PlaceIndex(2)].home = {model::PlaceIndex(0)};
  cluster.services = {publishing({{8080, 80}}), publishing({{8443, 443}})};
  cluster.services.front().edge = true;
  const std::string text = printed(cluster, "lis-a-loadbalancer-1");
  CHECK(contains(
      text, "  use_backend 80:lis.a if { nbsrv(80:lis.a) gt 0 }\n  use_backend 80:fra if { nbsrv(80:fra) gt 0 }\n"));
  CHECK(contains(text, "  server lis-a-service-1 192.0.2.4:80 check\n"));
  CHECK_FALSE(contains(text, "443:lis.a"));
  topology.nodes.back().address.clear();
  CHECK(contains(scripts::missing_haproxy_script(cluster), "no address for 1 of the 4"));
}

TEST_CASE("haproxy.sh: the PROXY protocol goes to every server of its port, and is taken only from edges") {
  model::Cluster cluster = balanced({{"fra.a", 0, 1, 0, 1}, {"lis.a", 0, 1, 0, 0}});
  model::Topology& topology = cluster.topology;
  topology.places[model::PlaceIndex(2)].edge = topology.places[model::PlaceIndex(3)].edge = true;
  topology.places[model::PlaceIndex(2)].home = {model::PlaceIndex(0)};
  topology.places[model::PlaceIndex(0)].endpoint = "192.0.2.77";
  CHECK_FALSE(contains(printed(cluster, "fra-a-loadbalancer-1"), "-proxy"));
  cluster.network.proxy_protocol[443] = {};
  CHECK(test::shellcheck(script_of(cluster)) == "");
  const std::string home = printed(cluster, "fra-a-loadbalancer-1"), edge = printed(cluster, "lis-a-loadbalancer-1");
  CHECK(contains(home,
                 "  acl from_edge src 192.0.2.3\n  tcp-request connection expect-proxy layer4 if from_edge\n"
                 "  bind :443\n"));
  CHECK(contains(home, " 192.0.2.2:443 check send-proxy-v2\n"));
  CHECK(contains(home, " 192.0.2.2:80 check\n"));
  CHECK(contains(edge, " 192.0.2.1:443 check send-proxy-v2\n  server fra 192.0.2.77:443 check send-proxy-v2\n"));
  CHECK_FALSE(contains(edge, "expect-proxy"));
}

TEST_CASE("with tunnels, haproxy.sh and services.sh go to public addresses or names, and HAProxy through the tunnels") {
  model::Cluster cluster = balanced({{"fra.a", 0, 2, 0, 2}});
  cluster.network.wireguard_port = 51820;
  cluster.topology.nodes[model::NodeIndex(0)].public_address = "198.51.100.1";
  cluster.topology.nodes[model::NodeIndex(2)].public_address = "198.51.100.3";
  CHECK(contains(script_of(cluster), "=198.51.100.1"));
  CHECK(contains(script_of(cluster), "fra-a-loadbalancer-2=fra-a-loadbalancer-2"));
  CHECK(contains(printed(cluster, "fra-a-loadbalancer-1"), "  server fra-a-service-1 192.0.2.3:80 check\n"));
  report::Report report;
  report.facts.cluster = cluster;
  const std::string services = scripts::emit_services_script(report);
  CHECK(contains(services, "fra-a-service-1=198.51.100.3"));
  CHECK(contains(services, "fra-a-service-2=fra-a-service-2"));
}

TEST_CASE("haproxy.sh is left out where it could not work") {
  model::Cluster cluster = three_zones();
  cluster.topology.nodes.back().address.clear();
  CHECK(
      contains(scripts::missing_haproxy_script(cluster), "no address for 1 of the 6 load balancers and service hosts"));
  cluster = three_zones();
  cluster.services = {publishing({{53, 53, "udp"}})};
  CHECK(contains(scripts::missing_haproxy_script(cluster), "no service publishes a TCP port"));
  CHECK(contains(scripts::missing_haproxy_script(balanced({{"fra.a", 0, 0, 0, 2}})), "no load balancer"));
}

TEST_CASE("haproxy.sh: no name gets out of its word") {
  model::Cluster cluster = three_zones();
  const std::string usual = printed(cluster, "fra-a-loadbalancer-1");
  const std::string hostile = "x' $(touch y) *\n  server z 192.0.2.99:80\"";
  cluster.topology.nodes[model::NodeIndex(1)].id = hostile;
  cluster.topology.nodes[model::NodeIndex(2)].address = hostile;
  const std::string text = printed(cluster, "fra-a-loadbalancer-1");
  CHECK(std::count(text.begin(), text.end(), '\n') == std::count(usual.begin(), usual.end(), '\n'));
  CHECK(contains(text, "  server x\\x27\\x20\\x24\\x28touch\\x20y\\x29"));
  CHECK(test::shellcheck(script_of(cluster)) == "");
}

}  // namespace planner::test::haproxy_script_test
