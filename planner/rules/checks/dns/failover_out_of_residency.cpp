// Clients whose requests leave the places of [residency] after a loss.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::failover_out_of_residency {
namespace {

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
         .message = {fmt::format("while {} is down, DNS sends clients in {} to {}", lost.id,
                                 text::folded(crossing.countries, kCountriesNamed),
                                 text::enumerate(model::place_ids(topology, crossing.regions))),
                     fmt::format("what they write is decrypted there, and data may be in {} only",
                                 text::enumerate(model::place_ids(topology, residency.places)))},
         .where = lost.where,
         .place = lost.id,
         .help = "name the countries whose requests must stay inside in residency.users: DNS gives them no region "
                 "outside"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // failover_out_of_residency.md

extern const Rule rule{
    .name = "failover-out-of-residency",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::failover_out_of_residency
