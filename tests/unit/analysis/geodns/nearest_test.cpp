#include <doctest/doctest.h>

#include <cmath>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/base/catalogue/countries.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/outcome.hpp"

namespace planner::test::nearest_test {
namespace {

TEST_CASE("distances are those of published tables") {
  // Movable Type, a calculator with the same formula: https://www.movable-type.co.uk/scripts/latlong.html
  CHECK(std::lround(geodns::distance_km({50.0664, -5.7147}, {58.6439, -3.07})) == 969);
  CHECK(std::lround(geodns::distance_km({0, 0}, {0, 180})) == 20015);  // half the circumference
  CHECK(geodns::distance_km({10, 20}, {10, 20}) == 0);
}

TEST_CASE("every country of the time zone database is known, with its points") {
  std::ifstream file("/usr/share/zoneinfo/zone.tab");
  if (!file) {
    MESSAGE("no time zone database here: the table of countries was NOT compared");
    return;
  }
  std::size_t points = 0;
  for (std::string line; std::getline(file, line);) {
    if (line.empty() || line[0] == '#') continue;
    CAPTURE(line);
    CHECK(!catalogue::points_of(line.substr(0, 2)).empty());
    ++points;
  }
  CHECK(points > 400);
  CHECK(catalogue::points_of("XX").empty());
  CHECK(catalogue::all_countries().size() > 240);
}

const std::string kSpec =
    "[cluster]\nname = \"cdn\"\n[dns]\nzone = \"cdn.example\"\nttl = 30\ncheck = { interval = \"5s\", threshold = 2, "
    "timeout = "
    "\"3s\" }\n"
    "[eu.fra]\nlocation = { lat = 50.1, lon = 8.7 }\n"
    "a = { managers = 1, workers = 1, nodes = [{ hostname = \"lb1\", role = \"loadbalancer\", public = "
    "\"198.51.100.7\" }] }\n"
    "b = { managers = 1, loadbalancer = 1 }\n"
    "[us.iad]\nlocation = { lat = 39.0, lon = -77.5 }\na = { managers = 1, nodes = [{ hostname = 'lb2', role = "
    "'loadbalancer', public = '198.51.100.8' }] }\n"
    "[us.none]\nlocation = { lat = 48.8, lon = 2.3 }\na = { workers = 1 }\n"
    "[ap.sin]\na = { loadbalancer = 1 }\n";

using cli::test::Outcome;

Outcome resolve(std::vector<std::string> options) {
  std::vector<std::string> arguments{"dns", "resolve", "-"};
  arguments.insert(arguments.end(), options.begin(), options.end());
  return cli::test::run(arguments, kSpec);
}

TEST_CASE("the nearest region with a load balancer that is up answers") {
  const Outcome france = resolve({"--from", "FR", "--format", "json"});
  CHECK(france.code == 0);
  CHECK(france.out.find("\"www.cdn.example\"") != std::string::npos);
  CHECK(france.out.find("\"failover_s\": 43.0") != std::string::npos);
  const std::size_t fra = france.out.find("eu.fra"), iad = france.out.find("us.iad");
  CHECK(fra < iad);
  CHECK(france.out.find("us.none") == std::string::npos);
  CHECK(france.out.find("\"km\": 480") != std::string::npos);
  CHECK(france.out.find("198.51.100.7") != std::string::npos);

  const Outcome without = resolve({"--from", "fr", "--down", "eu.fra"});
  CHECK(without.code == 0);
  CHECK(without.out.find("eu.fra  ") == std::string::npos);
  CHECK(without.out.find("us.iad") != std::string::npos);
  std::string one_line = without.out;
  std::ranges::replace(one_line, '\n', ' ');
  CHECK(one_line.find("no location for them: ap.sin") != std::string::npos);
  CHECK(resolve({"--from", "FR", "--down", "eu", "--down", "us"}).code == 1);
}

TEST_CASE("what the spec says of a country counts for coordinates in it") {
  const auto from = [](const std::string& more, const std::string& where) {
    std::string spec = kSpec;
    spec.insert(spec.find("[eu.fra]"), more);
    return cli::test::run({"dns", "resolve", "-", "--from", where}, spec);
  };
  const std::string kept = "[residency]\ndata = [\"eu\"]\nusers = [\"europe\"]\n";
  const Outcome paris = from(kept, "48.9,2.3");
  CHECK(paris.out.find("eu.fra") != std::string::npos);
  CHECK(paris.out.find("us.iad") == std::string::npos);
  CHECK(paris.out.find("counted as clients in FR") != std::string::npos);
  CHECK(from(kept, "40.7,-74").out.find("us.iad") != std::string::npos);
  const Outcome stated = from("[dns.overrides]\nFR = [\"us.iad\"]\n", "48.9,2.3");
  CHECK(stated.out.find("us.iad") < stated.out.find("eu.fra"));
  CHECK(from("", "48.9,2.3").out.find("counted as") == std::string::npos);  // nothing depends on the country
}

TEST_CASE("providers whose files answer otherwise are named") {
  std::string spec = "[dns]\nzone = \"cdn.example\"\n";
  for (const char* region :
       {"east]\nlocation = { lat = 39, lon = -77.5", "west]\nlocation = { lat = 45.6, lon = -121.2",
        "fra]\nlocation = { lat = 50, lon = 8.7", "sin]\nlocation = { lat = 1.3, lon = 103.8"})
    spec += std::string("[") + region + " }\na = { loadbalancer = 1, services = 1 }\n";
  const auto said = [&](std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"dns", "resolve", "-"});
    std::string out = cli::test::run(arguments, spec).out;
    std::ranges::replace(out, '\n', ' ');
    return out;
  };
  const std::string california = said({"--from", "37.8,-122.4"});
  CHECK(california.find("With gdnsd and powerdns the answer is east") != std::string::npos);
  CHECK(california.find("With bunny, octodns and route53 the first region serves") != std::string::npos);
  CHECK(said({"--from", "49.3,-123.1"}).find("With gdnsd, octodns and powerdns the answer is east") !=
        std::string::npos);
  CHECK(said({"--from", "48.9,2.3"}).find("The first region serves") != std::string::npos);
  CHECK(said({"--from", "US", "--down", "east", "--down", "west", "--down", "fra"})
            .find("With octodns the answer includes load balancers that are down") != std::string::npos);
}

TEST_CASE("a name that DNS cannot hold is refused") {
  for (const std::string& name :
       std::vector<std::string>{"a b", "x\\u001b[31m", "a..b", ".a", "$(id)", "", std::string(64, 'a')}) {
    const Outcome wrong =
        cli::test::run({"dns", "resolve", "-", "--from", "FR"},
                       "[dns]\nrecords = [\"" + name + "\"]\n[fra]\na = { managers = 1, loadbalancer = 1 }\n");
    CAPTURE(name);
    CHECK(wrong.code == 2);
    CHECK(wrong.err.find("DNS name") != std::string::npos);
  }
}

TEST_CASE("a place that does not exist is refused in one line") {
  for (const char* from : {"XX", "France", "91,0", "1,2,3", "", "nan,1"}) {
    const Outcome wrong = resolve({"--from", from});
    CAPTURE(from);
    CHECK(wrong.code == 2);
    CHECK(wrong.err.find("--from") != std::string::npos);
  }
  CHECK(resolve({"--from", "FR", "--down", "eu.fro"}).code == 2);
}

}  // namespace
}  // namespace planner::test::nearest_test
