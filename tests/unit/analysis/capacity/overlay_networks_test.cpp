// Addresses of overlay networks. The counts of a /29 are those that real engines have shown: tests/engines/swarm/deploy_rows.
#include "planner/analysis/capacity/overlay_networks.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/base/docker/address.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::overlay_networks_test {
namespace {

constexpr std::string_view rule = "network-too-small";

/// Two zones of two workers each, whose networks have 2^(32 - mask) - 3 addresses.
std::string spec_of(int mask, const std::string& services, const std::string& goals = "") {
  return fmt::format(
      "{}[network]\nmask = {}\n[fra]\na = {{ managers = 1, workers = 2 }}\nb = {{ managers = 1, workers "
      "= 2 }}\nc = {{ managers = 1 }}\n{}",
      goals, mask, services);
}

std::string api(int replicas, const std::string& more = "") {
  return fmt::format("[services.api]\nimage = \"x:1\"\nreplicas = {}\n{}", replicas, more);
}

std::vector<text::Finding> in_stack(const std::string& deploy, const std::string& top) {
  return only(judge_file({"s.yml", "version: \"3.8\"\nservices:\n  s: {image: 'x:1', deploy: {" + deploy +
                                       "}}\nnetworks:\n  default: " + top + "\n"}),
              rule);
}

}  // namespace

TEST_CASE("a subnet lacks three addresses, and the smallest one that is large enough is found") {
  CHECK(docker::endpoint_addresses(24) == 253);
  CHECK(docker::endpoint_addresses(29) == 5);
  CHECK(docker::endpoint_addresses(31) == 0);
  CHECK(docker::prefix_for(253) == 24);
  CHECK(docker::prefix_for(254) == 23);
  CHECK(docker::prefix_for(5) == 29);
}

TEST_CASE("in a stack file: one node at least, a virtual IP unless dnsrr, subnets add up") {
  const std::string small = "{ipam: {config: [{subnet: 10.200.0.0/29}]}}";
  CHECK(in_stack("replicas: 3", small).empty());
  CHECK(in_stack("replicas: 4", small).size() == 1);
  CHECK(in_stack("replicas: 4, endpoint_mode: dnsrr", small).empty());
  CHECK(in_stack("replicas: 5, endpoint_mode: dnsrr", small).size() == 1);
  const std::string two = "{ipam: {config: [{subnet: 10.200.0.0/29}, {subnet: 10.200.1.0/29}]}}";
  CHECK(in_stack("replicas: 8", two).empty());
  CHECK(in_stack("replicas: 9", two).size() == 1);
  CHECK(in_stack("replicas: 251", "").empty());
  const std::vector<text::Finding> full = in_stack("replicas: 252", "");
  REQUIRE(full.size() == 1);
  CHECK(full[0].severity == text::Severity::error);
  CHECK(full[0].message ==
        "networks.default has 253 addresses and needs 254: 252 for tasks, 1 for virtual IPs of services and 1 for "
        "nodes; tasks without an address never start, and that may be all of them");
  const std::vector<text::Finding> external = in_stack("replicas: 300", "{external: true, name: proxy}");
  REQUIRE(external.size() == 1);
  CHECK(external[0].severity == text::Severity::warning);
  CHECK(in_stack("replicas: 300", "{external: true, name: host}").empty());
  CHECK(in_stack("replicas: 300, mode: replicated-job", "").empty());
}

TEST_CASE("on a layout every node that runs a task has an address too, and the mask is the spec's") {
  const std::vector<text::Finding> now = only(judge_spec(spec_of(28, api(9))), rule);
  REQUIRE(now.size() == 1);
  CHECK(now[0].severity == text::Severity::error);
  CHECK(now[0].message.find("has 13 addresses and needs 14: 9 for tasks, 1 for virtual IPs of services and 4 for "
                            "nodes") != std::string::npos);
  CHECK(only(judge_spec(spec_of(27, api(9))), rule).empty());
}

TEST_CASE("tasks of lost nodes keep their addresses: a warning, an error where the spec promises room") {
  const std::vector<text::Finding> risk = only(judge_spec(spec_of(28, api(8))), rule);
  REQUIRE(risk.size() == 1);
  CHECK(risk[0].severity == text::Severity::warning);
  CHECK(risk[0].message.find("after the loss of fra.a networks.default has 13 addresses and needs 17") == 0);
  CHECK(risk[0].message.find("4 still held by tasks of lost nodes") != std::string::npos);
  CHECK(only(judge_spec(spec_of(28, api(5))), rule).empty());  // 5 + 1 + 4 + 2
  const std::string goal = "[goals]\ncapacity = { zone = 1 }\n";
  const std::vector<text::Finding> promised = judge_spec(spec_of(28, api(8), goal));
  CHECK(only(promised, rule).empty());
  REQUIRE(only(promised, "capacity-goal-missed").size() == 1);
  CHECK(only(promised, "capacity-goal-missed")[0].severity == text::Severity::error);
}

TEST_CASE("published ports need addresses of the ingress network, where every node has one") {
  const std::string port = "ports = [\"8080:80\"]\n";
  const std::string own = "networks = [\"own\"]\n";
  const std::vector<text::Finding> findings = only(judge_spec(spec_of(29, api(1, port))), rule);
  REQUIRE(findings.size() == 1);  // 1 task, 1 virtual IP, 7 nodes
  CHECK(findings[0].message.find("the ingress network, which carries published ports, has 5 addresses and needs 9") ==
        0);
  CHECK(only(judge_spec(spec_of(29, api(1, own))), rule).empty());
}

TEST_CASE("more networks than the address pool has subnets") {
  std::string services;
  for (const char name : {'a', 'b', 'c', 'd'})
    services += fmt::format("[services.{0}]\nimage = \"x:1\"\nreplicas = 1\nnetworks = [\"{0}\"]\n", name);
  const auto judged = [&](const std::string& pool) {
    return only(judge_spec("[network]\naddress_pool = \"" + pool +
                           "\"\nmask = 26\n[fra]\na = { managers = 1, workers = 1 }\n" + services),
                rule);
  };
  CHECK(judged("10.20.0.0/23").empty());
  const std::vector<text::Finding> findings = judged("10.20.0.0/24");  // four, one of them for ingress
  REQUIRE(findings.size() == 1);
  CHECK(findings[0].place == "d");
  CHECK(findings[0].message.find("networks.d has no addresses: the address pool has no subnet left for it") == 0);
}

}  // namespace planner::test::overlay_networks_test
