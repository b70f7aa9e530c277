// Regions whose clients get a region far away when theirs is down.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::second_choice_far {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }

[syd]
location = { lat = -33.9, lon = 151.2 }
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }

[iad]
location = { lat = 39.0, lon = -77.5 }
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr int kFarKm = 8000;              // a fifth of the way round the earth; our threshold
constexpr int kKmPerMsOfRoundTrip = 100;  // light in fibre: 200 km/ms, there and back

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses) return findings;
  const model::Topology& topology = facts.cluster.topology;
  for (const geodns::SecondChoice& choice : facts.dns_weaknesses->second) {
    if (choice.km < kFarKm) continue;
    const model::Place& region = topology.places[choice.region];
    findings.push_back({.severity = text::Severity::info,
                        .message = fmt::format(
                            "while {} is down, its clients get {}, at least {} km away: a round trip takes {} ms or "
                            "more",
                            region.id, topology.places[choice.next].id, choice.km, choice.km / kKmPerMsOfRoundTrip),
                        .where = region.where,
                        .place = region.id,
                        .help = fmt::format("add a load balancer in a region nearer to {}", region.id)});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "second-choice-far",
    .severity = text::Severity::info,
    .summary = "the next nearest region is over 8000 km away",
    .why =
        "Light in fibre takes 1 ms for 100 km and back, and cables make detours. Over 8000 km, a page that sends ten "
        "requests one after the other opens 0.8 s later.\n"
        "Source: docs/dns.md",
    .fix = "Add a region on the same continent, or an edge with a cache. The limit is swarmplan's own.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::second_choice_far
