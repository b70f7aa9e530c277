// Addresses and subnets in node.ip constraints. tests/engines/swarm/deploy_rows/deploy.yaml checks engines
// (constraint-address-…).
#include "planner/base/docker/address.hpp"

#include <doctest/doctest.h>

#include "planner/base/docker/node_match.hpp"

namespace planner::test::address_test {
namespace {

bool holds_on(const char* node, const char* constraint) {
  docker::NodeAttributes attributes;
  attributes.address = node;
  return docker::matches(attributes, *docker::parse_constraint(constraint));
}

}  // namespace

TEST_CASE("managers listen on port 2377, with brackets around an IPv6 address") {
  CHECK(docker::manager_endpoint("10.0.0.1") == "10.0.0.1:2377");
  CHECK(docker::manager_endpoint("fd00::1") == "[fd00::1]:2377");
}

TEST_CASE("valid addresses and subnets, and invalid ones") {
  for (const char* text : {"10.0.0.1", "10.0.0.0/8", "0.0.0.0/0", "fd00::1", "::", "fd00::/8", "::ffff:10.0.0.1"})
    CHECK_MESSAGE(docker::parse_subnet(text), text);
  for (const char* text : {"", "foo", "10.0.0.256", "10.0.0", "10.0.02.1", "10.0.0.*", "10.0.0.0/33", "10.0.0.0/-1",
                           "10.0.0.0/", "10.0.0.1/8/8", "fe80::1%eth0", "fd00::/129"})
    CHECK_MESSAGE(!docker::parse_subnet(text), text);
}

TEST_CASE("node.ip: addresses and subnets, IPv4 and IPv6; an invalid one matches no node") {
  CHECK(holds_on("192.0.2.21", "node.ip == 192.0.2.77/24"));
  CHECK_FALSE(holds_on("192.0.2.21", "node.ip != 192.0.2.0/24"));
  CHECK_FALSE(holds_on("192.0.2.21", "node.ip == 192.0.2.22"));
  CHECK(holds_on("192.0.2.21", "node.ip == ::ffff:192.0.2.21"));
  CHECK(holds_on("192.0.2.21", "node.ip != fd00::/8"));
  CHECK_FALSE(holds_on("192.0.2.21", "node.ip == fd00::/8"));
  CHECK(holds_on("fd00::21", "node.ip == fd00::/8"));
  CHECK_FALSE(holds_on("fd00::21", "node.ip == 0.0.0.0/0"));
  CHECK(holds_on("192.0.2.21", "node.ip == 0.0.0.0/0"));
  CHECK_FALSE(holds_on("192.0.2.21", "node.ip == foo"));
  CHECK_FALSE(holds_on("192.0.2.21", "node.ip != foo"));
}

}  // namespace planner::test::address_test
