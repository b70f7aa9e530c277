// gdnsd.conf, gdnsd.zone, powerdns.zone, dns.json and dns.csv. What real servers make of them:
// tests/engines/dns/dns_on_servers.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/base/catalogue/continents.hpp"
#include "planner/base/catalogue/countries.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/output/dns/dns_text.hpp"

namespace planner::test::dns_files_test {
namespace {

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

const std::string kDns = "[dns]\nzone = \"cdn.example\"\ncheck = { path = \"/ok\", port = 8080 }\n";
const std::string kRegions =
    "[eu.fra]\nlocation = { lat = 50.1, lon = 8.7 }\n"
    "a = { managers = 1, loadbalancer = { count = 2, address = [\"192.0.2.1\", \"2001:db8::1\"] } }\n"
    "[us.iad]\nlocation = { lat = 39.0, lon = -77.5 }\na = { loadbalancer = { count = 1, address = [\"192.0.2.2\"] } "
    "}\n";

/// The file, or why there is none.
std::string file_of(const std::string& spec, std::string_view emitter) {
  const pipeline::Printed printed = pipeline::print(spec, "a.toml", emitter);
  REQUIRE(printed.valid);
  return printed.refusal.empty() ? printed.content : printed.refusal;
}

}  // namespace

TEST_CASE("there are files for DNS where the spec has what they need") {
  CHECK(has(file_of(kRegions, "dns-json"), "no [dns]"));
  CHECK(has(file_of("[dns]\nttl = 5\n" + kRegions, "gdnsd-config"), "names no zone"));
  CHECK(has(
      file_of(kDns + "[fra]\nlocation = { lat = 1, lon = 1 }\na = { managers = 1, loadbalancer = 1 }\n", "gdnsd-zone"),
      "no load balancer has both an address"));
  const std::string one = "[dns]\nzone = \"cdn.example\"\nproviders = [\"PowerDNS\"]\n" + kRegions;
  CHECK(has(file_of(one, "gdnsd-config"), "does not name gdnsd"));
  CHECK(has(file_of(one, "powerdns-zone"), "IN LUA A"));
  CHECK(has(file_of("[dns]\nzone = \"cdn.example\"\nservers = \"ns.cdn.example\"\n" + kRegions, "gdnsd-zone"),
            "give its address"));
}

TEST_CASE("a region without IPv4 is left out, and AAAA records need IPv6 everywhere") {
  const std::string spec =
      kDns + kRegions +
      "[ap.sin]\nlocation = { lat = 1.3, lon = 103.8 }\na = { loadbalancer = { count = 1, address = [\"2001:db8::3\"] "
      "} }\n"
      "[ap.syd]\na = { loadbalancer = 1 }\n"
      "[ap.nrt]\nlocation = { lat = 35, lon = 140 }\nendpoint = \"lb.example.net\"\na = { workers = 1 }\n";
  const std::string gdnsd = file_of(spec, "gdnsd-config"), powerdns = file_of(spec, "powerdns-zone");
  for (const std::string& text : {gdnsd, powerdns})
    CHECK(has(text, "Left out: ap.sin has no IPv4 address, ap.nrt has no numeric address, ap.syd has no location."));
  CHECK(has(gdnsd, "eu.fra => { addrs_v4 => [192.0.2.1], addrs_v6 => [2001:db8::1] }"));
  CHECK(has(gdnsd, "FR => [eu.fra, us.iad]"));
  CHECK_FALSE(has(gdnsd, "ap.sin,"));
  CHECK(has(powerdns, "no AAAA records"));
  CHECK_FALSE(has(powerdns, "LUA AAAA"));
}

TEST_CASE("names at edges have wildcards, those of regions stay there") {
  const std::string spec = kDns + kRegions +
                           "[pop.ams]\nkind = \"edge\"\nhome = [\"eu.fra\"]\nlocation = { lat = 52.3, lon = 4.8 }\n"
                           "a = { loadbalancer = { count = 1, address = [\"192.0.2.3\"] }, services = 1 }\n";
  const std::string zone = file_of(spec, "gdnsd-zone");
  CHECK(has(zone, "\n*.cdn.example. 60/60 DYNA geoip!nearest\n"));
  CHECK(has(zone, "\n*.fra.cdn.example. 60/60 DYNA geoip!nearest/eu.fra\n"));
  CHECK(has(file_of(spec, "powerdns-zone"),
            "*.fra.cdn.example. 60 IN LUA A \";include('_geo') return alive({{'192.0.2.1'}})\""));
  const auto octodns = file_of(spec, "octodns-yaml");
  CHECK(has(octodns, "\n\"*\":\n  - dynamic:\n"));
  CHECK(has(octodns, "\n\"*.fra\":\n  - ttl: 60\n    type: A\n    values:\n      - \"192.0.2.1\"\n"));
  const auto route53 = nlohmann::json::parse(file_of(spec, "route53-json"));
  int of_region = 0;
  for (const auto& record : route53["Resources"]["Records"]["Properties"]["RecordSets"])
    if (record["Name"] == "*.fra.cdn.example.") {
      ++of_region;
      CHECK(record["AliasTarget"]["DNSName"] == "eu.fra._lb.cdn.example.");
    }
  CHECK(of_region == 1);
  const auto bunny = nlohmann::json::parse(file_of(spec, "bunny-json"));
  std::vector<std::string> answers;
  for (const auto& record : bunny["Records"])
    if (record["Name"] == "*.fra") answers.push_back(record["Value"].get<std::string>());
  CHECK(answers == std::vector<std::string>{"192.0.2.1"});
}

TEST_CASE("domains of users are in the zone only if they lie in it") {
  std::string spec = kDns + kRegions +
                     "[pop.ams]\nkind = \"edge\"\nhome = [\"eu.fra\"]\nlocation = { lat = 52.3, lon = 4.8 }\n"
                     "a = { loadbalancer = { count = 1, address = [\"192.0.2.3\"] }, services = 1 }\n";
  spec.insert(spec.find('\n') + 1, "domains = { \"shop.example\" = \"nearest\", \"pay.cdn.example\" = \"eu.fra\" }\n");
  const std::string zone = file_of(spec, "gdnsd-zone");
  CHECK(has(zone, "\npay.cdn.example. 60/60 DYNA geoip!nearest/eu.fra\n"));
  for (const char* format : {"gdnsd-zone", "powerdns-zone", "octodns-yaml", "route53-json", "bunny-json"})
    for (const char* outside : {"shop", "*.example."}) CHECK_FALSE(has(file_of(spec, format), outside));
}

TEST_CASE("weights of load balancers are in every format") {
  const std::string spec =
      kDns +
      "[eu.fra]\nlocation = { lat = 50.1, lon = 8.7 }\na = { managers = 1, loadbalancer = [\n"
      "{ count = 1, address = [\"192.0.2.1\"], weight = 3 }, { count = 1, address = [\"192.0.2.2\"] }] }\n";
  CHECK(has(file_of(spec, "gdnsd-config"),
            "{ plugin => weighted, addrs_v4 => { lb1 => [192.0.2.1, 3], lb2 => [192.0.2.2, 1] } }"));
  CHECK(has(file_of(spec, "powerdns-zone"), "\"weights['192.0.2.1']=3 \""));
  CHECK(has(file_of(spec, "powerdns-zone"), "return weighted(nearest(4))"));
  CHECK(has(file_of(spec, "octodns-yaml"), "- value: \"192.0.2.1\"\n              weight: 3\n"));
  CHECK(has(file_of(spec, "route53-json"), "\"Weight\": 3"));
  CHECK(has(file_of(spec, "bunny-json"), "\"Weight\": 3"));
}

TEST_CASE("an order other than by distance is in the files of servers, and refused where only distance counts") {
  const std::string spec = "[dns]\nzone = \"cdn.example\"\noverrides = { FR = [\"us.iad\"] }\n" + kRegions;
  CHECK(has(file_of(spec, "gdnsd-config"), "FR => [us.iad, eu.fra]"));
  CHECK(has(file_of(spec, "route53-json"), "the spec says otherwise for FR"));
  CHECK(has(file_of(spec, "bunny-json"), "the spec says otherwise for FR"));
  const std::string kept = "[residency]\ndata = [\"us\"]\nusers = [\"FR\"]\n" + kDns + kRegions;
  CHECK(has(file_of(kept, "gdnsd-config"), "FR => [us.iad]"));
  CHECK(has(file_of(kept, "octodns-yaml"), "all addresses inside residency.data"));
}

TEST_CASE("load balancers with names alone are CNAME records where the provider can choose between them") {
  const std::string spec =
      "[dns]\nzone = \"cdn.example\"\nrecords = [\"@\", \"www\"]\n"
      "[fra]\nlocation = { lat = 50.1, lon = 8.7 }\nendpoint = \"fra.lb.example\"\na = { managers = 1 }\n"
      "[iad]\nlocation = { lat = 39.0, lon = -77.5 }\nendpoint = \"iad.lb.example\"\na = { workers = 1 }\n";
  const std::string route53 = file_of(spec, "route53-json"), octodns = file_of(spec, "octodns-yaml");
  CHECK(has(route53, "\"FullyQualifiedDomainName\": \"fra.lb.example\""));
  CHECK(has(route53, "\"Type\": \"CNAME\""));
  CHECK_FALSE(has(route53, "\"Name\": \"cdn.example.\""));  // DNS forbids a CNAME there
  CHECK(has(octodns, "\n            - value: "));
  CHECK(has(octodns, "\n    value: "));
  CHECK(has(octodns, "fra.lb.example."));
  CHECK(has(file_of(spec, "bunny-json"), "has an address"));
}

TEST_CASE("health checks of gdnsd keep its limits") {
  const auto with = [](const std::string& check) {
    return file_of("[dns]\nzone = \"cdn.example\"\ncheck = " + check + "\n" + kRegions, "gdnsd-config");
  };
  CHECK(has(with("{ interval = \"1s\" }"), "tcp_connect, port => 443,\n    interval => 2, timeout => 1,"));
  CHECK(has(with("{ interval = \"10s\", timeout = \"30s\" }"), "interval => 10, timeout => 9,"));
  CHECK(has(with("{ path = \"/a\", port = 443 }"), "\"https://www.cdn.example/a\"") == false);  // needs no quotes
  CHECK(has(with("{ path = \"/a\", port = 443 }"), "https://www.cdn.example/a]"));
  CHECK(has(with("{ path = \"/a\", port = 443 }"), "\"www.cdn.example:443:%%ITEM%%\""));
}

TEST_CASE("text for DNS servers is quoted") {
  CHECK(dns::Gdnsd::of("eu.fra-1") == "eu.fra-1");
  CHECK(dns::Gdnsd::of("a\"b\\c\n{") == "\"a\\034b\\092c\\010{\"");
  CHECK(dns::Gdnsd::of("$include{x}") == "\"$include{x}\"");
  CHECK(dns::lua_in_zone("a'b\"c\\") == "'a\\\\039b\\\\034c\\\\092'");
}

TEST_CASE("every country has a continent, and those that sources dispute have two") {
  for (const std::string_view country : catalogue::all_countries()) {
    CAPTURE(country);
    CHECK_FALSE(catalogue::continents_of(country).empty());
  }
  CHECK(catalogue::continents_of("CY") == std::vector<std::string_view>{"AS", "EU"});
  CHECK(catalogue::continents_of("XX").empty());
}

}  // namespace planner::test::dns_files_test
