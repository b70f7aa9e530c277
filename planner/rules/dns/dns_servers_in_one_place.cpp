// All DNS servers of the zone in one zone, region or group.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::dns_servers_in_one_place {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
servers = ["198.51.100.7", "198.51.100.8"]

[fra]
a = { services = 2, nodes = [
  { hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" },
  { hostname = "lb2", role = "loadbalancer", public = "198.51.100.8" },
] }
b = { services = 2, nodes = [{ hostname = "lb3", role = "loadbalancer", public = "203.0.113.7" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
servers = ["198.51.100.7", "203.0.113.7"]

[fra]
a = { services = 2, nodes = [
  { hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" },
  { hostname = "lb2", role = "loadbalancer", public = "198.51.100.8" },
] }
b = { services = 2, nodes = [{ hostname = "lb3", role = "loadbalancer", public = "203.0.113.7" }] }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || !facts.dns_weaknesses->name_servers) return {};
  const model::FailureDomain& domain = facts.cluster.topology.domains[*facts.dns_weaknesses->name_servers];
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("all {} DNS servers of {} are in {}: after its loss no client finds the load balancers "
                              "elsewhere",
                              facts.cluster.dns->servers.size(),
                              facts.cluster.dns->zone.empty() ? "the zone" : facts.cluster.dns->zone, domain.id),
       .where = facts.cluster.dns->where,
       .place = domain.id,
       .help = fmt::format("add a server outside {} to [dns].servers", domain.id)}};
}

}  // namespace

extern const Rule rule{
    .name = "dns-servers-in-one-place",
    .severity = text::Severity::warning,
    .summary = "one loss takes all DNS servers",
    .why =
        "Resolvers keep answers for the TTL, 60 s by default. After that, no client finds a load balancer without a "
        "DNS server, even if other regions work. The rule knows the place of a DNS server only if it is a node of the "
        "spec.\n"
        "Source: https://www.rfc-editor.org/rfc/rfc2182#section-3.1",
    .fix = "Put the servers into different regions, if possible with different providers.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::dns_servers_in_one_place
