// Rules on load balancers, regions with a single zone, ports and networks.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <utility>

#include "planner/commands/lint/lint.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/layout.hpp"

namespace planner::test::traffic_rules_test {
namespace {

std::vector<std::string> places(const std::vector<text::Finding>& findings, std::string_view rule) {
  std::vector<std::string> result;
  for (const text::Finding& finding : only(findings, rule)) result.push_back(finding.place);
  return result;
}

constexpr std::string_view unserved = "zone-without-loadbalancer";
constexpr std::string_view single = "region-single-zone";

TEST_CASE("zones of a region without a load balancer are reported if another region has one") {
  CHECK(places(judge(layout({{"fra.a", 3, 1, 1}, {"ber.a", 0, 0, 1}, {"ber.b", 0, 0, 1}})), unserved) ==
        std::vector<std::string>{"ber.a", "ber.b"});
  CHECK(places(judge(layout({{"fra.a", 3, 1, 1}, {"fra.b", 0, 0, 1}})), unserved).empty());
  CHECK(places(judge(layout({{"fra.a", 3, 0, 1}, {"ber.a", 0, 0, 1}})), unserved).empty());
}

TEST_CASE("an endpoint counts as a load balancer in every zone below it") {
  const std::string_view spec =
      "[fra]\na = { managers = 3, loadbalancer = 1 }\n[ber]\nendpoint = \"lb.example\"\n"
      "a = { workers = 1 }\nb = { workers = 1 }\n";
  CHECK(places(judge_spec(spec), unserved).empty());
  // The reverse: only because of the endpoint, the region without one is reported.
  CHECK(places(judge_spec(
                   "[fra]\na = { managers = 3, workers = 1 }\n[ber]\na = { endpoint = \"lb.example\", workers = 1 }\n"),
               unserved) == std::vector<std::string>{"fra.a"});
}

TEST_CASE("a load balancer in a rack serves its zone; so does an autoscaled pool that starts empty") {
  CHECK(places(judge_spec("[fra]\na = { managers = 3, loadbalancer = 1 }\n[ber.a.racks.r1]\nloadbalancer = 1\n"),
               unserved)
            .empty());
  CHECK(places(judge_spec("[fra]\na = { managers = 3, loadbalancer = 1 }\n[ber.a]\n"
                          "loadbalancer = { count = 0, min = 0, max = 2, match = \"10.0.0.0/24\" }\nworkers = 1\n"),
               unserved)
            .empty());
  CHECK(places(judge_spec("[fra]\na = { managers = 3, loadbalancer = 1 }\n[fra.b.racks.r1]\nworkers = 1\n"
                          "[fra.b.racks.r2]\nworkers = 1\n"),
               unserved)
            .empty());
}

TEST_CASE("a single zone is reported if there are several regions with workers or managers") {
  const std::vector<text::Finding> findings =
      judge(layout({{"fra.a", 3, 0, 1}, {"fra.b", 0, 0, 1}, {"ber.a", 0, 0, 1}}));
  CHECK(places(findings, single) == std::vector<std::string>{"ber"});
  CHECK(only(findings, single).front().severity == text::Severity::info);
  CHECK(only(findings, single).front().where.line == 4);
  CHECK(places(judge(layout({{"fra.a", 3, 0, 1}})), single).empty());
  CHECK(places(judge(layout({{"fra.a", 3, 0, 1}, {"ber.a", 0, 1, 0}})), single).empty());
}

std::vector<text::Finding> in_stack(std::string_view rule, const std::string& service, const std::string& top = "") {
  return only(judge_file({"s.yml", "version: \"3.8\"\nservices:\n  s:\n    image: box:1\n" + service + top}), rule);
}

std::vector<text::Finding> on_layout(std::string_view rule, const std::string& spec, const std::string& stack) {
  return only(lint::lint({{"c.toml", spec}, {"s.yml", stack}}, {"c.toml", "s.yml"}).findings, rule);
}

constexpr const char* three_zones =
    "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\nc = { managers = 1, workers = 2 }\n";

TEST_CASE("ports of the nodes: in ranges, by protocol, through the mesh alone, and in a spec") {
  constexpr std::string_view rule = "port-taken-from-host";
  const auto ports = [&](const std::string& list) { return in_stack(rule, "    ports: [" + list + "]\n"); };
  REQUIRE(ports("'22:22', '2377:80', '7946:7946', '7946:7946/udp', '4789:4789/udp'").size() == 5);
  CHECK(ports("'22:22'")[0].severity == text::Severity::warning);
  CHECK(ports("'2377:80'")[0].severity == text::Severity::error);
  CHECK(ports("'2377:80'")[0].help == "publish another port, such as 12377:80");
  CHECK(ports("'53:53/udp', '53:53'").size() == 2);
  CHECK(ports("'53:53'")[0].help.find("/etc/resolv.conf") != std::string::npos);
  CHECK(ports("'2300-2399:2300-2399'").size() == 3);
  CHECK(ports("'4789:4789', '2377:80/udp', '8080:2377', '2377'").empty());
  CHECK(ports("{target: 80, published: 2377, mode: host}").empty());
  CHECK(ports("{target: 80, published: 4789, protocol: udp, mode: host}").size() == 1);
  REQUIRE(ports("{target: 80, published: 7946, mode: host}").size() == 1);
  CHECK(ports("{target: 80, published: 7946, mode: host}")[0].message.ends_with("the address is already in use"));
  const std::string service = "[services.s]\nimage = \"x:1\"\nreplicas = 2\nports = [\"4789:80/udp\"]\n";
  const std::vector<text::Finding> of_spec = only(judge_spec(three_zones + service), rule);
  REQUIRE(of_spec.size() == 1);
  CHECK(of_spec[0].where.line == 8);
  const std::string tunnels = "[network]\nwireguard_port = 51820\n" + std::string(three_zones);
  CHECK(on_layout(rule, tunnels, "services: {s: {image: 'x:1', ports: ['51820:80/udp']}}").size() == 1);
  CHECK(ports("'51820:80/udp'").empty());
  const std::string moved = "[network]\ndata_path_port = 7789\n";
  CHECK(only(judge_spec(moved + three_zones + service), rule).empty());
  CHECK(on_layout(rule, moved + three_zones, "services: {s: {image: 'x:1', ports: ['7789:80/udp']}}").size() == 1);
}

TEST_CASE("ports are counted over all entries of a service") {
  constexpr std::string_view rule = "port-range-large";
  CHECK(in_stack(rule, "    ports: ['60000-60499:60000-60499/udp']\n").empty());
  const std::vector<text::Finding> two = in_stack(rule, "    ports: ['80:80', '60000-60499:60000-60499/udp']\n");
  REQUIRE(two.size() == 1);
  CHECK(two[0].message.find("publishes 501 ports: every node sets up 1503 firewall rules") != std::string::npos);
}

TEST_CASE("the finding on a refused range of ports says how to write it") {
  const auto cure = [&](const std::string& port) {
    const std::vector<text::Finding> findings = in_stack("stack-refused", "    ports: [" + port + "]\n");
    return findings.empty() ? "" : findings[0].help;
  };
  CHECK(cure("'40000-40009:50000-50004'") == "publish as many ports as there are targets: \"40000-40004:50000-50004\"");
  CHECK(cure("{target: 9000-9010, published: 9000-9010, protocol: udp}") ==
        "the long form takes one port; write a range in the short form: \"9000-9010:9000-9010/udp\"");
  CHECK(cure("{target: 80, published: 9000-9010}") ==
        "the long form takes one port; write a range in the short form: \"9000-9010:80\"");
  CHECK(cure("'a:b'").starts_with("correct the value. If docker compose accepts it, run `swarmplan init`"));
}

TEST_CASE("subnets: overlaps, the ingress network's, what is none, and IPv6 alone") {
  const auto subnets = [&](const std::string& a, const std::string& b) {
    return in_stack("subnet-unusable", "    networks: [a, b]\n",
                    "networks:\n  a: {ipam: {config: [{subnet: '" + a + "'}]}}\n  b: {ipam: {config: [{subnet: '" + b +
                        "'}]}}\n  unused: {ipam: {config: [{subnet: '" + a + "'}]}}\n");
  };
  CHECK(subnets("10.90.0.0/24", "10.90.1.0/24").empty());
  CHECK(subnets("10.90.0.0/24", "10.90.0.0/25").size() == 1);
  CHECK(subnets("10.90.0.0/24", "${B}").empty());
  REQUIRE(subnets("10.90.0.0/24", "10.0.0.128/25").size() == 1);
  CHECK(subnets("10.90.0.0/24", "10.0.0.128/25")[0].severity == text::Severity::warning);
  CHECK(subnets("10.90.0.0", "10.90.1.0/24")[0].message.find("which is none") != std::string::npos);
  CHECK(subnets("fd00::/64", "10.90.1.0/24")[0].message.find("IPv6 subnets only") != std::string::npos);
  REQUIRE(subnets("10.90.0.5/24", "10.90.1.0/24").size() == 1);
  CHECK(subnets("10.90.0.5/24", "10.90.1.0/24")[0].help == "subnet: 10.90.0.0/24");
  const std::string stack =
      "services: {s: {image: 'x:1', networks: [a]}}\nnetworks: {a: {ipam: {config: [{subnet: 10.20.0.0/26}]}}}\n";
  const std::string host_bits =
      "services: {s: {image: 'x:1', networks: [a]}}\nnetworks: {a: {ipam: {config: [{subnet: 10.20.0.9/26}]}}}\n";
  CHECK(on_layout("subnet-unusable", std::string("[cluster]\nengine = \"24.0\"\n") + three_zones, host_bits).empty());
  CHECK(on_layout("subnet-unusable", std::string("[network]\naddress_pool = \"10.20.0.0/16\"\n") + three_zones, stack)
            .size() == 1);
  CHECK(on_layout("subnet-unusable", three_zones, stack).empty());
}

TEST_CASE("a mix of two address families is reported where the rarer one is used") {
  const auto nodes = [](const std::string& a, const std::string& b, const std::string& c) {
    std::string text = "[fra.a]\nnodes = [\n";
    for (const auto& [name, address] : {std::pair("a", a), std::pair("b", b), std::pair("c", c)})
      text += fmt::format("  {{ hostname = \"{}\", role = \"manager\", address = \"{}\" }},\n", name, address);
    return only(judge_spec(text + "]\n"), "address-families-mixed");
  };
  REQUIRE(nodes("2001:db8::1", "192.0.2.2", "2001:db8::3").size() == 1);
  CHECK(nodes("2001:db8::1", "192.0.2.2", "2001:db8::3")[0].place == "b");
  CHECK(nodes("2001:db8::1", "192.0.2.2", "2001:db8::3")[0].where.line == 4);
  CHECK(nodes("2001:db8::1", "2001:db8::2", "2001:db8::3").empty());
  CHECK(nodes("192.0.2.1", "192.0.2.2", "192.0.2.3").empty());
}

TEST_CASE("the MTU is asked of external networks, and a link is named only where there is one") {
  constexpr std::string_view rule = "network-mtu-too-large";
  const std::string stack =
      "services: {s: {image: 'x:1', networks: [proxy, node]}}\n"
      "networks: {proxy: {external: true}, node: {external: true, name: host}}\n";
  const std::vector<text::Finding> external =
      on_layout(rule, std::string("[network]\nmtu = 1450\n") + three_zones, stack);
  REQUIRE(external.size() == 1);
  CHECK(external[0].message ==
        "networks.proxy is external and has an MTU of 1500 bytes unless it was made with another, but mtu under "
        "[network] is 1450: large packets are lost on the way while small ones pass");
  CHECK(on_layout(rule, std::string("[network]\nmtu = 9000\n") + three_zones, stack).empty());
  const std::string linked =
      std::string("[[links]]\nbetween = [\"fra.a\", \"fra.b\", \"fra.c\"]\nmtu = 1420\n") + three_zones;
  REQUIRE(on_layout(rule, linked, stack).size() == 1);
  CHECK(on_layout(rule, linked, stack)[0].message.find("but a link of the layout carries 1420") != std::string::npos);
  const std::string spec = std::string("[network]\nmtu = 1450\n") + three_zones + "[stack]\ncompose = \"s.yml\"\n";
  const text::SourceFile files[] = {{"cluster.toml", spec}, {"s.yml", stack}};
  const std::vector<text::Finding> planned = only(judge_file(files[0], files), rule);
  REQUIRE(planned.size() == 1);
  CHECK(planned[0].file == "s.yml");
}

TEST_CASE("a witness needs neither a second zone nor a load balancer; a manager that takes tasks does") {
  const std::string_view sites =
      "[fra]\na = { managers = 1, loadbalancer = 1, workers = 2 }\nb = { workers = 2 }\n"
      "[ber]\na = { managers = 1, loadbalancer = 1, workers = 2 }\nb = { workers = 2 }\n[muc.a]\n";
  const std::vector<text::Finding> witness = judge_spec(std::string(sites) + "managers = 1\n");
  CHECK(places(witness, unserved).empty());
  CHECK(places(witness, single).empty());
  const std::vector<text::Finding> active =
      judge_spec(std::string(sites) + "managers = { count = 1, availability = \"active\" }\n");
  CHECK(places(active, unserved) == std::vector<std::string>{"muc.a"});
  CHECK(places(active, single) == std::vector<std::string>{"muc"});
}

}  // namespace
}  // namespace planner::test::traffic_rules_test
