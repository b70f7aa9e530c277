// Clients whose requests leave the places of [residency] after a loss.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::failover_out_of_residency {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[residency]
data = ["eu"]

[eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }

[us.iad]
location = { lat = 39.0, lon = -77.5 }
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[residency]
data = ["eu"]

[eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }

[eu.par]
location = { lat = 48.9, lon = 2.3 }
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr std::size_t kCountriesNamed = 4;

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses || !facts.cluster.residency) return findings;
  const model::Topology& topology = facts.cluster.topology;
  const model::Residency& residency = *facts.cluster.residency;
  for (const geodns::BorderCrossing& crossing : facts.dns_weaknesses->crossings) {
    const model::FailureDomain& lost = topology.domains[crossing.lost];
    findings.push_back(
        {.severity = residency.users.empty() ? text::Severity::error : text::Severity::info,
         .message = fmt::format("while {} is down, DNS sends clients in {} to {}: what they write is decrypted there, "
                                "and data may be in {} only",
                                lost.id, text::folded(crossing.countries, kCountriesNamed),
                                text::enumerate(model::place_ids(topology, crossing.regions)),
                                text::enumerate(model::place_ids(topology, residency.places))),
         .where = lost.where,
         .place = lost.id,
         .help = "name the countries whose requests must stay inside in residency.users: DNS gives them no region "
                 "outside"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "failover-out-of-residency",
    .severity = text::Severity::error,
    .summary = "DNS sends clients across the border of [residency] after a loss",
    .why =
        "DNS knows distances and no law. When a region fails its clients get the next one, wherever it is, and their "
        "requests end there: the load balancer decrypts them and keeps them in its logs, even if the database is "
        "elsewhere. With a single region where data may be, every failover leaves it. The rule tries each country "
        "after the loss of each failure domain. Once residency.users says which countries are bound, the others are a "
        "hint.\n"
        "Source: docs/dns.md",
    .fix = "Name the bound countries in residency.users, and have two regions with load balancers inside the border.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::failover_out_of_residency
