// Cases of the rules on edges that their examples do not show.
#include <doctest/doctest.h>

#include "tests/support/judge.hpp"

namespace planner::test::edge_rules_test {
namespace {

std::string network(const std::string& goals, const std::string& home, const std::string& more) {
  return "[goals]\n" + goals +
         "\n[fra]\na = { loadbalancer = 1, services = 1 }\n[iad]\na = { loadbalancer = 1, services = 1 }\n" +
         "[ams]\nkind = \"edge\"\nhome = " + home + "\na = { loadbalancer = 1 }\n" + more;
}

}  // namespace

TEST_CASE("a goal that no link can reach says so") {
  const std::vector<text::Finding> found =
      only(judge_spec(network("edges = { region = 2 }", "[\"fra\", \"iad\"]", "")), "edge-goal-missed");
  REQUIRE(found.size() == 1);
  CHECK(
      found[0].message ==
      "the goal to serve every edge after the loss of any 2 regions is missed: without fra and iad no home serves ams, "
      "and no link can help: the homes of ams are in 2 regions");
}

TEST_CASE("a round trip that light cannot make says so, and an unknown one is a warning") {
  const std::string near = "[latency]\nams = { fra = 7 }\n";
  CHECK(only(judge_spec(network("edge_rtt = \"7ms\"", "[\"fra\"]", near)), "edge-rtt-goal-missed").empty());
  const std::vector<text::Finding> unknown =
      only(judge_spec(network("edge_rtt = \"7ms\"", "[\"fra\"]", "")), "edge-rtt-goal-missed");
  REQUIRE(unknown.size() == 1);
  CHECK(unknown[0].severity == text::Severity::error);
  const std::string far =
      "[goals]\nedge_rtt = \"20ms\"\n[fra]\nlocation = { lat = 50, lon = 9 }\na = { loadbalancer = 1, services = 1 }\n"
      "[syd]\nlocation = { lat = -34, lon = 151 }\nkind = \"edge\"\nhome = [\"fra\"]\na = { loadbalancer = 1 }\n";
  const std::vector<text::Finding> found = only(judge_spec(far), "edge-rtt-goal-missed");
  REQUIRE(found.size() == 1);
  CHECK(found[0].message.find("no link can help, because light needs 165 ms") != std::string::npos);
}

TEST_CASE("what all ways of an edge share is named, a provider included") {
  const std::string provider = "[domains.provider]\nhetzner = [\"fra\", \"iad\"]\n";
  const std::vector<text::Finding> found =
      only(judge_spec(network("", "[\"fra\", \"iad\"]", provider)), "edge-single-way");
  REQUIRE(found.size() == 1);
  CHECK(found[0].message == "ams has one way home: without provider.hetzner it is dark");
  CHECK(only(judge_spec(network("", "[\"fra\", \"iad\"]", "")), "edge-single-way").empty());
}

TEST_CASE("the cure of a single way works") {
  const std::string spec = network("", "[\"fra\", \"iad\"]",
                                   "[[links]]\nbetween = [\"fra\", \"iad\"]\n"
                                   "[[links]]\nfrom = \"ams\"\nto = [\"fra\"]\n");
  const std::vector<text::Finding> found = only(judge_spec(spec), "edge-single-way");
  REQUIRE(found.size() == 1);
  CHECK(found[0].help == "give ams a link of its own to iad, its other home");
  CHECK(only(judge_spec(spec + "[[links]]\nfrom = \"ams\"\nto = [\"iad\"]\n"), "edge-single-way").empty());
}

TEST_CASE("a service at the edges is held by no place") {
  const std::string service = "[services.cache]\nimage = \"varnish:7\"\nglobal = true\nedge = true\n";
  CHECK(only(judge_spec(network("", "[\"fra\", \"iad\"]", service)), "edge-service-bound").empty());
  for (const std::string line : {"where = \"node.labels.region == fra\"\n", "volumes = [\"a:/a\"]\n"})
    CHECK(only(judge_spec(network("", "[\"fra\", \"iad\"]", service + line)), "edge-service-bound").size() == 1);
  const std::string database = "[services.db]\nimage = \"bitnami/postgresql:16\"\nglobal = true\nedge = true\n";
  CHECK(only(judge_spec(network("", "[\"fra\", \"iad\"]", database)), "edge-service-bound").size() == 1);
}

}  // namespace planner::test::edge_rules_test
