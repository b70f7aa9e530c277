// Rules on DNS, beyond their examples: when they report, and when they must not.
#include <doctest/doctest.h>

#include <algorithm>

#include "tests/support/judge.hpp"

namespace planner::test::dns_rules_test {
namespace {

/// Findings on a stack with one proxy.
std::vector<text::Finding> challenge(const std::string& service) {
  return only(judge_file({"stack.yml", "services:\n  proxy:\n    image: traefik:3.6\n" + service}),
              "challenge-answered-elsewhere");
}

TEST_CASE("one instance that asks for certificates gets the answer itself, several do not") {
  const std::string http = "    command: [--certificatesResolvers.le.acme.httpChallenge=true]\n";
  CHECK(challenge(http).empty());
  CHECK(challenge(http + "    deploy: {replicas: 1}\n").empty());
  CHECK(challenge(http + "    deploy: {replicas: 2}\n").size() == 1);
  CHECK(challenge(http + "    deploy: {mode: global}\n").size() == 1);
  CHECK(challenge("    command: [--certificatesResolvers.le.acme.httpChallenge=false]\n    deploy: {replicas: 2}\n")
            .empty());
}

TEST_CASE("the challenge may be given as an option or a variable") {
  const std::string twice = "    deploy: {replicas: 2}\n";
  const std::vector<text::Finding> variable =
      challenge("    environment: {TRAEFIK_CERTIFICATESRESOLVERS_LE_ACME_TLSCHALLENGE: 'true'}\n" + twice);
  REQUIRE(variable.size() == 1);
  CHECK(variable[0].message.find("TLS-ALPN-01") != std::string::npos);
  CHECK(challenge("    command: --certificatesresolvers.le.acme.tlschallenge=true --api=true\n" + twice).size() == 1);
  CHECK(challenge("    command: [--certificatesresolvers.le.acme.dnschallenge.provider=bunny]\n" + twice).empty());
}

TEST_CASE("tasks that pass an HTTP challenge on after 404 find the one that knows it") {
  const std::string http = "    command: [--certificatesResolvers.le.acme.httpChallenge.entryPoint=inner]\n";
  const std::string tls = "    command: [--certificatesResolvers.le.acme.tlsChallenge=true]\n";
  const std::string deploy = "    deploy:\n      mode: global\n      labels:\n";
  const std::string route = "        traefik.http.routers.acme.rule: PathPrefix(`/.well-known/acme-challenge/`)\n";
  const std::string retry = "        traefik.http.middlewares.each.retry.status: '404'\n";
  CHECK(challenge(http + deploy + route + retry).empty());
  CHECK(challenge(http + deploy + route).size() == 1);
  CHECK(challenge(http + deploy + retry).size() == 1);
  CHECK(challenge(tls + deploy + route + retry).size() == 1);
}

// From here on all load balancers have a name, an address and a location, so that only the case itself is found.
std::string region(const std::string& id, const std::string& location, const std::string& address) {
  return "[" + id + "]\nlocation = { " + location + " }\na = { services = 1, nodes = [{ hostname = \"" + id +
         "-lb\", role = \"loadbalancer\", public = \"" + address + "\" }] }\n";
}
const std::string kFrankfurt = "lat = 50.1, lon = 8.7", kParis = "lat = 48.9, lon = 2.3",
                  kSydney = "lat = -33.9, lon = 151.2";

std::vector<std::string> reported(const std::string& dns, const std::string& regions) {
  return rules_of(judge_spec("[dns]\nzone = \"cdn.example\"\n" + dns + regions));
}

using Rules = std::vector<std::string>;

TEST_CASE("each provider without a file is found, unless the spec names none") {
  const std::string regions = region("fra", kFrankfurt, "198.51.100.1") + region("par", kParis, "198.51.100.2");
  const std::string network = "overrides = { \"203.0.113.0/24\" = [\"fra\"] }\n";
  CHECK(reported("providers = [\"Route53\"]\n" + network, regions) == Rules{"dns-provider-without-file"});
  CHECK(reported("providers = [\"cloudflare\", \"gdnsd\"]\n", regions) == Rules{"dns-provider-without-file"});
  CHECK(reported("providers = [\"route53\", \"bunny\"]\ncheck = { port = 80 }\n", regions).empty());
  CHECK(reported(network, regions).empty());
}

TEST_CASE("a provider that gets a file and cannot do all of it is found") {
  const std::string regions = region("fra", kFrankfurt, "198.51.100.1") + region("par", kParis, "198.51.100.2");
  const Rules limit{"dns-provider-limit"};
  CHECK(reported("providers = \"Bunny\"\n", regions) == limit);
  CHECK(reported("providers = \"bunny\"\ncheck = { port = 80, path = \"/up\" }\n", regions) == limit);
  CHECK(reported("providers = \"bunny\"\ncheck = { port = 80, path = \"/\" }\n", regions).empty());
  CHECK(reported("providers = \"octodns\"\n", regions).empty());
  CHECK(reported("providers = \"octodns\"\noverrides = { \"203.0.113.0/24\" = [\"fra\"] }\n", regions) == limit);
}

TEST_CASE("nothing is found on two regions that can stand in for each other") {
  const std::string regions = region("fra", kFrankfurt, "198.51.100.1") + region("par", kParis, "198.51.100.2");
  CHECK(reported("", regions).empty());
  CHECK(reported("ttl = 10\n", regions).empty());
  CHECK(reported("ttl = 9\n", regions) == Rules{"dns-ttl-short"});
  CHECK(reported("ttl = 260\n", regions).empty());
  CHECK(reported("ttl = 261\n", regions) == Rules{"dns-failover-slow"});  // 10 s x 3 + 10 s + 261 s
  CHECK(reported("check = { interval = \"1m\", threshold = 5 }\n", regions) == Rules{"dns-failover-slow"});
}

TEST_CASE("addresses that clients cannot use") {
  const std::string fra = region("fra", kFrankfurt, "198.51.100.1");
  CHECK(reported("", fra + region("par", kParis, "198.51.100.1")) == Rules{"loadbalancer-address-shared"});
  for (const char* address : {"10.0.0.1", "172.31.0.1", "192.168.1.1", "100.64.0.1", "fd00::1"}) {
    CAPTURE(address);
    const std::vector<std::string> rules = reported("", fra + region("par", kParis, address));
    CHECK(std::ranges::find(rules, "loadbalancer-not-public") != rules.end());
  }
  CHECK(reported("", fra + region("par", kParis, "172.32.0.1")).empty());
  CHECK(reported("", fra + region("par", kParis, "2001:db8::1")) ==
        Rules{"application-lost-with-domain", "address-family-missing"});
}

TEST_CASE("counted load balancers have no address yet: that is no finding") {
  const std::string counted = "[fra]\na = { loadbalancer = 1, services = 1 }\nb = { loadbalancer = 1, services = 1 }\n";
  CHECK(reported("", counted).empty());
}

TEST_CASE("a provider that holds every load balancer, while nodes of another one live on") {
  const std::string regions = region("fra", kFrankfurt, "198.51.100.1") + region("par", kParis, "198.51.100.2") +
                              "[ams]\na = { services = 2 }\n";
  const std::vector<text::Finding> found =
      only(judge_spec("[dns]\nzone = \"cdn.example\"\n" + regions + "[domains]\nhetzner = [\"fra\", \"par\"]\n"),
           "all-loadbalancers-in-one-domain");
  REQUIRE(found.size() == 1);
  CHECK(found[0].severity == text::Severity::warning);
  CHECK(found[0].message.starts_with("losing hetzner takes every load balancer"));
  CHECK(only(judge_spec("[dns]\nzone = \"cdn.example\"\n" + regions + "[domains]\nhetzner = [\"fra\"]\n"),
             "all-loadbalancers-in-one-domain")
            .empty());
}

TEST_CASE("a distant second choice is found for each region, with the time that light needs") {
  const std::vector<text::Finding> found =
      judge_spec("[dns]\nzone = \"cdn.example\"\n" + region("fra", kFrankfurt, "198.51.100.1") +
                 region("par", kParis, "198.51.100.2") + region("syd", kSydney, "198.51.100.3"));
  REQUIRE(found.size() == 1);
  CHECK(found[0].place == "syd");
  CHECK(found[0].message.starts_with("while syd is down, its clients get fra, at least "));
}

TEST_CASE("DNS servers of which one is elsewhere, or unknown") {
  const std::string regions = region("fra", kFrankfurt, "198.51.100.1") + region("par", kParis, "198.51.100.2");
  CHECK(reported("servers = [\"fra-lb\", \"par-lb\"]\n", regions).empty());
  CHECK(reported("servers = [\"198.51.100.1\", \"ns.provider.example\"]\n", regions).empty());
  CHECK(reported("servers = [\"198.51.100.1\", \"fra-lb\"]\n", regions) == Rules{"dns-servers-in-one-place"});
}

}  // namespace
}  // namespace planner::test::dns_rules_test
