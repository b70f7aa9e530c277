#include "planner/analysis/geodns/decision_table.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "planner/base/catalogue/countries.hpp"
#include "planner/input/layout/read_cluster.hpp"

namespace planner::test::decision_table_test {
namespace {

model::Cluster cluster_of(const std::string& spec) {
  layout::Reading reading = layout::read_cluster(spec, "cluster.toml");
  REQUIRE(reading.cluster);
  return std::move(*reading.cluster);
}

const std::string kRegions =
    "[eu.fra]\nlocation = { lat = 50.1, lon = 8.7 }\na = { managers = 1, loadbalancer = 1 }\n"
    "[us.iad]\nlocation = { lat = 39.0, lon = -77.5 }\na = { managers = 1, loadbalancer = 2 }\n"
    "[us.sfo]\nlocation = { lat = 37.8, lon = -122.4 }\na = { managers = 1, loadbalancer = 1 }\n"
    "[ap.syd]\na = { loadbalancer = 1, location = { lat = -33.9, lon = 151.2 } }\n";

/// "fra 480, iad 6194"
std::string words(const model::Cluster& cluster, const geodns::DecisionTable& table, std::string_view country) {
  const auto row = std::ranges::find(table.rows, country, &geodns::Row::country);
  REQUIRE(row != table.rows.end());
  std::string text;
  for (const geodns::Choice& choice : row->order.choices)
    text += cluster.topology.places[table.entrances.regions[choice.entrance].region].name + " " +
            std::to_string(choice.km) + ", ";
  for (const std::size_t also : row->order.also_nearest)
    text += "also " + cluster.topology.places[table.entrances.regions[also].region].name;
  return text;
}

}  // namespace

TEST_CASE("every country has all regions, nearest first") {
  const model::Cluster cluster = cluster_of(kRegions);
  const geodns::DecisionTable table = geodns::make_decision_table(cluster);
  CHECK(table.rows.size() == catalogue::all_countries().size());
  for (const geodns::Row& row : table.rows) {
    CHECK(row.order.choices.size() == 4);
    CHECK(std::ranges::is_sorted(row.order.choices, {}, &geodns::Choice::km));
  }
  CHECK(words(cluster, table, "FR") == "fra 480, iad 6188, sfo 8948, syd 16963, ");
  CHECK(words(cluster, table, "NZ") == "syd 2156, sfo 10512, iad 13848, fra 18170, ");
  CHECK(words(cluster, table, "US").starts_with("iad "));  // most people live in the east
  CHECK(words(cluster, table, "US").ends_with("also sfo"));
  CHECK(words(cluster, table, "RU").starts_with("fra "));
  CHECK(table.elsewhere.size() == 4);
  CHECK(table.entrances.regions[table.elsewhere.front()].location.lat == 50.1);  // most countries are nearest to fra
}

TEST_CASE("after a loss the next region is first, and without any there is no choice") {
  const model::Cluster cluster = cluster_of(kRegions);
  const auto after = [&](std::vector<std::string> lost) {
    const failure::FailureReading reading = failure::read_failure(cluster.topology, {std::move(lost), {}, {}});
    REQUIRE(reading.errors.empty());
    return geodns::make_decision_table(cluster, reading.failure);
  };
  CHECK(words(cluster, after({"eu"}), "FR").starts_with("iad 6188, sfo"));
  CHECK(words(cluster, after({"eu", "us", "ap"}), "FR").empty());
}

TEST_CASE("the spec puts regions first for a country, which beats its continent") {
  const model::Cluster cluster = cluster_of(
      "[dns]\nzone = \"cdn.example\"\n[dns.overrides]\neurope = [\"ap\", \"us.sfo\"]\nFR = "
      "[\"us\"]\n" +
      kRegions);
  const geodns::DecisionTable table = geodns::make_decision_table(cluster);
  CHECK(words(cluster, table, "FR") == "iad 6188, sfo 8948, fra 480, syd 16963, ");
  CHECK(words(cluster, table, "DE").starts_with("syd "));
  CHECK(words(cluster, table, "DE").find(", sfo ") < words(cluster, table, "DE").find(", fra "));
  CHECK(words(cluster, table, "NZ") == "syd 2156, sfo 10512, iad 13848, fra 18170, ");
  const auto by_distance = [&](std::string_view country) {
    return geodns::is_by_distance(table, std::ranges::find(table.rows, country, &geodns::Row::country)->order);
  };
  CHECK_FALSE(by_distance("FR"));
  CHECK(by_distance("NZ"));
}

TEST_CASE("the narrowest network that holds an address decides, before its country") {
  const model::Cluster cluster = cluster_of(
      "[dns]\nzone = \"cdn.example\"\n[dns.overrides]\n\"198.18.0.0/15\" = [\"ap\"]\n\"198.18.7.0/24\" = [\"us.sfo\", "
      "\"eu\"]\n\"2001:db8::/32\" = [\"us\"]\n" +
      kRegions);
  const auto network_of = [&](const char* address) -> std::string {
    const model::DnsOverride* network = geodns::network_with(cluster, *docker::parse_subnet(address));
    return network == nullptr ? "" : network->network;
  };
  CHECK(network_of("198.18.7.9") == "198.18.7.0/24");
  CHECK(network_of("198.19.7.9") == "198.18.0.0/15");
  CHECK(network_of("2001:db8:1::") == "2001:db8::/32");
  CHECK(network_of("193.51.0.1").empty());
  const geodns::DecisionTable table = geodns::make_decision_table(cluster);
  REQUIRE(table.networks.size() == 3);
  const auto order = [&](const geodns::NetworkRow& row) {
    std::string text = row.name + ":";
    for (const geodns::Choice& choice : row.order.choices)
      text += " " + cluster.topology.places[table.entrances.regions[choice.entrance].region].name;
    return text;
  };
  CHECK(order(table.networks[0]) == "198.18.7.0/24: sfo fra iad syd");
  CHECK(order(table.networks[1]) == "198.18.0.0/15: syd sfo iad fra");
  CHECK(order(table.networks[2]) == "2001:db8::/32: iad sfo fra syd");
}

TEST_CASE("a network that begins inside the places of [residency] never leaves them") {
  const auto first = [](const std::string& region) {
    const model::Cluster cluster = cluster_of("[dns]\n[dns.overrides]\n\"198.18.0.0/15\" = [\"" + region +
                                              "\"]\n[residency]\ndata = [\"us\"]\nusers = [\"US\"]\n" + kRegions);
    return geodns::make_decision_table(cluster).networks.front().order.choices.size();
  };
  CHECK(first("us.iad") == 2);
  CHECK(first("eu.fra") == 4);
}

TEST_CASE("users who may not leave a jurisdiction get no region outside it, whatever is down") {
  const model::Cluster cluster = cluster_of(
      "[dns]\nzone = \"cdn.example\"\n[residency]\ndata = [\"us\"]\nusers = [\"FR\", \"oceania\"]\n" + kRegions);
  CHECK(words(cluster, geodns::make_decision_table(cluster), "FR") == "iad 6188, sfo 8948, ");
  CHECK(words(cluster, geodns::make_decision_table(cluster), "DE").starts_with("fra "));
  const failure::FailureReading lost = failure::read_failure(cluster.topology, {{"us"}, {}, {}});
  CHECK(words(cluster, geodns::make_decision_table(cluster, lost.failure), "NZ").empty());
}

TEST_CASE("countries, and the weight of load balancers, are checked") {
  const auto error = [](const std::string& spec) {
    const layout::Reading reading = layout::read_cluster(spec + kRegions, "cluster.toml");
    return reading.findings.empty() ? "" : reading.findings.front().message;
  };
  CHECK(error("[dns.overrides]\nXX = [\"us\"]\n") == "dns.overrides: XX is neither a country nor a continent");
  CHECK(error("[dns.overrides]\n\"10.1.2.3/8\" = [\"us\"]\n") ==
        "dns.overrides: 10.1.2.3/8 is an address in a network, not a network");
  CHECK(error("[dns.overrides]\n\"2001:db8::/32\" = [\"us\"]\n\"2001:DB8:0::/32\" = [\"ap\"]\n") ==
        "dns.overrides: 2001:db8::/32 is there twice, in two spellings");
  CHECK(error("[dns.overrides]\nFR = []\n") == "dns.overrides.FR names no region");
  CHECK(error("[residency]\ndata = [\"us\"]\nusers = [\"EU\"]\n") ==
        "residency.users: EU is neither a country nor a continent");
  const std::string kept = "[residency]\ndata = [\"us\"]\nusers = [\"FR\", \"NZ\"]\n";
  CHECK(error("[dns.overrides]\nFR = [\"eu\"]\n" + kept) ==
        "dns.overrides.FR sends clients to eu, and residency.users keeps them in us");
  CHECK(error("[dns.overrides]\nFR = [\"us.iad\"]\noceania = [\"eu\"]\n" + kept).empty());
  CHECK(error("[dns.overrides]\nFR = [\"us.iad.a\"]\n") ==
        "dns.overrides.FR: us.iad.a is not a region, and DNS chooses between regions");
  CHECK(error("[x]\na = { workers = { count = 1, weight = 2 } }\n") ==
        "weight is the share of clients that DNS sends to a load balancer, and this is a worker");
}

TEST_CASE("regions at the same distance are sorted by name") {
  const model::Cluster cluster = cluster_of(
      "[b]\nlocation = { lat = 1, lon = 1 }\na = { loadbalancer = 1, managers = 1 }\n"
      "[a]\nlocation = { lat = 1, lon = 1 }\na = { loadbalancer = 1 }\n");
  CHECK(words(cluster, geodns::make_decision_table(cluster), "GH").starts_with("a 5"));
}

TEST_CASE("the health check is read, in whole seconds") {
  const model::Cluster cluster = cluster_of(
      "[dns]\nzone = \"cdn.example\"\nproviders = \"gdnsd\"\nservers = [\"192.0.2.53\", \"ns.example\"]\ncheck = { "
      "path = \"ok\", port = 8080, interval = "
      "\"2500ms\", threshold = 4 }\n" +
      kRegions);
  REQUIRE(cluster.dns);
  const model::HealthCheck& check = cluster.dns->check;
  CHECK(check.path == "/ok");
  CHECK(check.port == 8080);
  CHECK(check.interval == 3);
  CHECK(check.timeout == 10);
  CHECK(check.threshold == 4);
  CHECK(cluster.dns->failover_s == 3 * 4 + 10 + 60);
  CHECK(cluster.dns->servers == std::vector<std::string>{"192.0.2.53", "ns.example"});
  CHECK(cluster.dns->providers == std::vector<std::string>{"gdnsd"});
}

}  // namespace planner::test::decision_table_test
