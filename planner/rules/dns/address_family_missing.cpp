// Regions that only clients with IPv6 reach.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::address_family_missing {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "2001:db8::7" }] }
b = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "2001:db8::8" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" }] }
b = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "2001:db8::8" }] }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || facts.dns_weaknesses->without_ipv4.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> regions = model::place_ids(topology, facts.dns_weaknesses->without_ipv4);
  const bool all = regions.size() == facts.dns->entrances.regions.size();
  const model::Place& first = topology.places[facts.dns_weaknesses->without_ipv4.front()];
  return {{.severity = text::Severity::warning,
           .message = fmt::format("the load balancers of {} have IPv6 addresses only: clients with IPv4 {}",
                                  text::enumerate(regions), all ? "get no answer" : "get another region"),
           .where = first.where,
           .place = first.id,
           .help = fmt::format("add a load balancer with an IPv4 address in {}", text::enumerate(regions))}};
}

}  // namespace

extern const Rule rule{
    .name = "address-family-missing",
    .severity = text::Severity::warning,
    .summary = "only clients with IPv6 reach a region",
    .why =
        "A client with IPv4 asks DNS for A records, and these need an IPv4 address. A region without one is never an "
        "answer for such clients: they get the next region, or none. About half of all users have IPv6.\n"
        "Source: https://www.google.com/intl/en/ipv6/statistics.html",
    .fix = "Give at least one load balancer of each region an IPv4 address.",
    .automatic = by_hand::kUnknown,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::address_family_missing
