// One address for load balancers in several regions.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::loadbalancer_address_shared {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" }] }

[lon]
location = { lat = 51.5, lon = -0.1 }
a = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "198.51.100.7" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" }] }

[lon]
location = { lat = 51.5, lon = -0.1 }
a = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "203.0.113.7" }] }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses) return findings;
  const model::Topology& topology = facts.cluster.topology;
  for (const geodns::SharedAddress& shared : facts.dns_weaknesses->shared) {
    const std::vector<std::string> regions = model::place_ids(topology, shared.regions);
    const model::Place& second = topology.places[shared.regions[1]];
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format("load balancers in {} have the same address, {}: DNS sends the clients of all these "
                                "regions to one region, and its loss affects all of them",
                                text::enumerate(regions), shared.address),
         .where = second.where,
         .place = second.id,
         .help = "correct the address; if it is an anycast address, allow this finding"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "loadbalancer-address-shared",
    .severity = text::Severity::warning,
    .summary = "load balancers in two regions have one address",
    .why =
        "An address leads to one place, unless several networks announce it (anycast). If two regions have the same "
        "one, a line was probably copied: the clients of both regions reach one of them, the load balancer of the "
        "other is idle, and each region's fallback is the region that just failed.\n"
        "Source: https://www.rfc-editor.org/rfc/rfc4786",
    .fix = "Give each load balancer its own address.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::loadbalancer_address_shared
