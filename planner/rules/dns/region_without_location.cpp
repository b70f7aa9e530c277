// Regions with a load balancer and no location.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::region_without_location {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }

[lon]
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }

[lon]
location = { lat = 51.5, lon = -0.1 }
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr std::size_t kNamedAtMost = 6;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns || facts.dns->entrances.without_location.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> regions = model::place_ids(topology, facts.dns->entrances.without_location);
  const model::Place& first = topology.places[facts.dns->entrances.without_location.front()];
  const bool one = regions.size() == 1;
  if (one && facts.dns->entrances.regions.empty()) return {};  // nothing to choose from
  return {
      {.severity = text::Severity::warning,
       .message =
           fmt::format("{} {} and no location, so DNS cannot compute whose nearest region {}: no client gets there",
                       text::folded(regions, kNamedAtMost), one ? "has a load balancer" : "have load balancers",
                       one ? "it is" : "they are"),
       .where = first.where,
       .place = first.id,
       .help = fmt::format("add location = {{ lat = …, lon = … }} to [{}]{}", first.id, one ? "" : " and the others")}};
}

}  // namespace

extern const Rule rule{
    .name = "region-without-location",
    .severity = text::Severity::warning,
    .summary = "DNS cannot send clients to a region without coordinates",
    .why =
        "DNS sends each country to the nearest region, by the coordinates of the region, else of a zone in it, else "
        "of its group. A region without coordinates has no distance, so it is in no answer and in no file for DNS "
        "servers.\n"
        "Source: docs/dns.md",
    .fix = "Add the latitude and longitude of the data centre in degrees. One decimal place (11 km) is enough.",
    .automatic = by_hand::kUnknown,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::region_without_location
