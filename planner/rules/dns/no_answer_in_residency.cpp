// Clients whom [residency].users keeps in places with one load balancer region, or none.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::no_answer_in_residency {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[residency]
data  = ["eu"]
users = ["DE"]

# swarmplan: allow failover-out-of-residency because users of other countries may go anywhere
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
data  = ["eu"]
users = ["DE"]

[eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }

[eu.par]
location = { lat = 48.9, lon = 2.3 }
a = { loadbalancer = 1, services = 2 }

[us.iad]
location = { lat = 39.0, lon = -77.5 }
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr std::size_t kCountriesNamed = 4;

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses || !facts.cluster.residency) return findings;
  const model::Topology& topology = facts.cluster.topology;
  const std::string kept = text::enumerate(model::place_ids(topology, facts.cluster.residency->places));
  for (const geodns::OnlyAnswer& only : facts.dns_weaknesses->only) {
    const std::string clients = text::folded(only.countries, kCountriesNamed);
    text::Finding finding{.where = facts.cluster.residency->where,
                          .help = fmt::format("a load balancer in a second region of {}", kept)};
    if (only.region) {
      finding.severity = text::Severity::warning;
      finding.place = topology.places[*only.region].id;
      finding.message = fmt::format("while {} is down, clients in {} get no answer: residency.users keeps them in {}",
                                    finding.place, clients, kept);
    } else {
      finding.message = fmt::format(
          "clients in {} get no answer: residency.users keeps them in {}, where no region has "
          "a load balancer and a location",
          clients, kept);
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "no-answer-in-residency",
    .severity = text::Severity::error,
    .summary = "[residency].users leaves clients without an answer",
    .why =
        "DNS gives the countries of residency.users only regions where data may be. If one region there has load "
        "balancers, its loss leaves these clients with none, though others work: that is what the key asks for. It is "
        "an error where no region is left from the start.\n"
        "Source: docs/dns.md",
    .fix = "Have load balancers in two regions where data may be.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::no_answer_in_residency
