// One address for load balancers in several regions.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::loadbalancer_address_shared {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses) return findings;
  const model::Topology& topology = facts.cluster.topology;
  for (const geodns::SharedAddress& shared : facts.dns_weaknesses->shared) {
    const std::vector<std::string> regions = model::place_ids(topology, shared.regions);
    const model::Place& second = topology.places[shared.regions[1]];
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("load balancers in {} have the same address, {}", text::enumerate(regions),
                                 shared.address),
                     "DNS sends the clients of all these regions to one region, and its loss affects all of them"},
         .where = second.where,
         .place = second.id,
         .help = "correct the address; if it is an anycast address, allow this finding"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // loadbalancer_address_shared.md

extern const Rule rule{
    .name = "loadbalancer-address-shared",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::loadbalancer_address_shared
