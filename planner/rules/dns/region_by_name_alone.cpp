// Regions whose load balancers have names, while others have addresses.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/address.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::region_by_name_alone {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" }] }

[par]
location = { lat = 48.9, lon = 2.3 }
endpoint = "lb-7.provider.example"
a = { services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" }] }

[par]
location = { lat = 48.9, lon = 2.3 }
endpoint = "203.0.113.7"
a = { services = 2 }
)"}};

bool is_address(const std::string& text) { return docker::parse_subnet(text).has_value(); }

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<std::string> regions;
  const geodns::Entrance* first = nullptr;
  bool others = false;
  for (const geodns::Entrance& entrance : facts.dns->entrances.regions) {
    if (std::ranges::any_of(entrance.addresses, is_address)) {
      others = true;
    } else if (!entrance.addresses.empty()) {
      if (first == nullptr) first = &entrance;
      regions.push_back(topology.places[entrance.region].id);
    }
  }
  if (!others || first == nullptr) return {};
  return {{.severity = text::Severity::warning,
           .message = fmt::format("the load balancer of {} has a name, {}, and those of other regions have addresses: "
                                  "one DNS name cannot have both, so the files for DNS leave {} out",
                                  text::enumerate(regions), text::shortened(first->addresses.front()),
                                  regions.size() == 1 ? "this region" : "these regions"),
           .where = topology.places[first->region].where,
           .place = topology.places[first->region].id,
           .help = "the fixed address of the load balancer, if its provider gives one; or names for all regions"}};
}

}  // namespace

extern const Rule rule{
    .name = "region-by-name-alone",
    .severity = text::Severity::warning,
    .summary = "DNS leaves out a region whose load balancer has a name and no address",
    .why =
        "A load balancer with a name needs a CNAME record, and a DNS name with a CNAME has no other records, so it "
        "cannot "
        "lead to addresses too. With names in all regions, `plan` writes CNAME records for Route 53 and octoDNS.\n"
        "Source: https://www.rfc-editor.org/rfc/rfc1034#section-3.6.2",
    .fix = "State the address as the `endpoint`. Some providers rent fixed ones for their load balancers.",
    .automatic = by_hand::kUnknown,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::region_by_name_alone
