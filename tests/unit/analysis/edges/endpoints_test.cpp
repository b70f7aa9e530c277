#include "planner/analysis/edges/endpoints.hpp"

#include <doctest/doctest.h>

#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::endpoints_test {
namespace {

std::vector<edges::Endpoint> endpoints_in(const std::string& more) {
  const layout::Reading reading = read_with_services(R"([us.west]
a = { loadbalancer = 1, services = 1 }
[eu.west]
a = { loadbalancer = 1, services = 1 }
[eu.fra]
a = { loadbalancer = 1, services = 1 }
[eu.dark]
a = { services = 1 }
[pop.ams]
kind = "edge"
home = ["eu.fra", "eu.west"]
a = { loadbalancer = 1, services = 1 }
)" + more,
                                                     "cluster.toml");
  REQUIRE(reading.cluster);
  std::vector<edges::Endpoint> endpoints = edges::endpoints_of(*reading.cluster);
  return endpoints;
}

}  // namespace

TEST_CASE("a wildcard covers one label, so each region needs a certificate of its own") {
  CHECK(edges::certificate_for("ID.cdn.example", "cdn.example") == "*.cdn.example");
  CHECK(edges::certificate_for("ID.fra.cdn.example", "cdn.example") == "*.fra.cdn.example");
  CHECK(edges::certificate_for("cdn.example", "cdn.example") == "cdn.example");
  CHECK(edges::certificate_for("shop.example", "cdn.example") == "shop.example");
  CHECK(edges::certificate_for("notcdn.example", "cdn.example") == "notcdn.example");
}

TEST_CASE("names of regions run there, all others at the nearest edge or region") {
  CHECK(endpoints_in("").empty());
  const std::vector<edges::Endpoint> endpoints =
      endpoints_in("[dns]\nzone = \"cdn.example\"\nrecords = [\"www\", \"a.b\", \"@\"]\n");
  std::vector<std::string> names;
  for (const edges::Endpoint& endpoint : endpoints) names.push_back(endpoint.name);
  // eu.dark has no load balancer; two regions are called west
  CHECK(names == std::vector<std::string>{"ID.cdn.example", "ID.us-west.cdn.example", "ID.eu-west.cdn.example",
                                          "ID.fra.cdn.example", "www.cdn.example", "a.b.cdn.example", "cdn.example"});
  CHECK(endpoints[0].answers.size() == 4);
  CHECK(endpoints[0].runs_in.size() == 3);  // no service runs at edges, so regions execute
  CHECK(endpoints[3].runs_in == endpoints[3].answers);
  CHECK_FALSE(endpoints[3].fails_over);
}

TEST_CASE("with a service at the edges requests are executed there") {
  const std::vector<edges::Endpoint> endpoints = endpoints_in(
      "[dns]\nzone = \"cdn.example\"\n[services.cache]\nimage = \"varnish:7.6\"\nglobal = true\nedge = true\n");
  REQUIRE(endpoints.size() == 5);
  CHECK(endpoints[0].runs_in == endpoints[0].answers);
  CHECK(endpoints[4].name == "www.cdn.example");
}

TEST_CASE("a domain of a user leads to a region or to the nearest edge, and has a certificate of its own") {
  const std::vector<edges::Endpoint> endpoints = endpoints_in(
      "[dns]\nzone = \"cdn.example\"\ndomains = { \"shop.example\" = \"nearest\", \"api.shop.example\" = \"eu.fra\", "
      "\"dark.example\" = \"eu.dark\" }\n");
  REQUIRE(endpoints.size() == 7);  // nothing answers in eu.dark
  CHECK(endpoints[5].name == "shop.example");
  CHECK(endpoints[5].points_to == "ID.cdn.example");
  CHECK(endpoints[5].fails_over);
  CHECK(endpoints[6].name == "api.shop.example");
  CHECK(endpoints[6].points_to == "ID.fra.cdn.example");
  CHECK(endpoints[6].runs_in == endpoints[3].runs_in);
  CHECK(endpoints[6].certificate == "api.shop.example");
}

TEST_CASE("a domain in the zone has a record, also the zone itself, and none of two meanings") {
  const auto read = [](const std::string& domains) {
    return read_with_services("[dns]\nzone = \"cdn.example\"\ndomains = { " + domains + R"( }
[fra]
a = { loadbalancer = 1, services = 1 }
[ams]
kind = "edge"
home = ["fra"]
a = { loadbalancer = 1 }
)",
                              "cluster.toml");
  };
  const layout::Reading apex = read("\"cdn.example\" = \"fra\", \"notcdn.example\" = \"fra\"");
  REQUIRE(apex.cluster);
  std::vector<std::string> names;
  for (const geodns::ServedName& served : geodns::served_names(*apex.cluster, edges::endpoints_of(*apex.cluster)))
    names.push_back(served.name + (served.region ? " in one region" : ""));
  CHECK(names == std::vector<std::string>{"www.cdn.example", "*.cdn.example", "*.fra.cdn.example in one region",
                                          "cdn.example in one region"});
  const layout::Reading twice = read("\"www.cdn.example\" = \"fra\"");
  REQUIRE(twice.findings.size() == 1);
  CHECK(twice.findings[0].message.find("www.cdn.example cannot lead to fra") != std::string::npos);
  const layout::Reading same = read("\"www.cdn.example\" = \"nearest\"");
  REQUIRE(same.cluster);
  CHECK(same.cluster->dns->domains.empty());  // records say so already
}

}  // namespace planner::test::endpoints_test
