// These tests check the rules that replace IPVS. tests/engines/rehearsed/cases sends requests through those rules.
#include "planner/commands/drills/balancer_rules.hpp"

#include <doctest/doctest.h>

namespace planner::test::balancer_rules_test {

// The table has three tasks behind 10.0.0.7 that publish 8080:80. The last task is about to stop.
constexpr const char* kTable = R"({"details": {"entries": [
  {"value": "CgN3ZWIiCDEwLjAuMC43KggxMC4wLjAuMjIFGFAgkD8="},
  {"value": "CgN3ZWIiCDEwLjAuMC43KggxMC4wLjAuMTIFGFAgkD8="},
  {"value": "CgN3ZWIiCDEwLjAuMC43KggxMC4wLjAuMzIFGFAgkD9IAQ=="},
  {"value": "/////w=="}]}})";

TEST_CASE("new connections go to the tasks in turn, and a task that is about to stop keeps only its old ones") {
  const std::vector<drills::TaskEndpoint> endpoints = drills::read_endpoint_table(kTable);
  REQUIRE(endpoints.size() == 3);
  const std::string rules = drills::balancer_rules(endpoints, false);
  const auto has = [&](const char* part) { return rules.find(part) != std::string::npos; };
  CHECK(has("-d 10.0.0.7 -m statistic --mode nth --every 2 --packet 0 -j DNAT --to-destination 10.0.0.1\n"));
  CHECK(has("--dport 8080 -m statistic --mode nth --every 1 --packet 0 -j DNAT --to-destination 10.0.0.2:80\n"));
  CHECK_FALSE(has("--to-destination 10.0.0.3"));
  CHECK(has("-A TASKS -d 10.0.0.3 -j ACCEPT"));
  CHECK(rules.find("-A TASKS") < rules.find("-A BALANCE"));
  CHECK(drills::read_endpoint_table("404 page not found").empty());
}

}  // namespace planner::test::balancer_rules_test
