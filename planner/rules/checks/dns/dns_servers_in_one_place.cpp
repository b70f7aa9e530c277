// All DNS servers of the zone in one zone, region or group.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dns_servers_in_one_place {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || !facts.dns_weaknesses->name_servers) return {};
  const model::FailureDomain& domain = facts.cluster.topology.domains[*facts.dns_weaknesses->name_servers];
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("all {} DNS servers of {} are in {}", facts.cluster.dns->servers.size(),
                                   facts.cluster.dns->zone.empty() ? "the zone" : facts.cluster.dns->zone, domain.id),
                       "after its loss no client finds the load balancers elsewhere"},
           .where = facts.cluster.dns->where,
           .place = domain.id,
           .help = fmt::format("add a server outside {} to [dns].servers", domain.id)}};
}

}  // namespace

extern const RulePage page;  // dns_servers_in_one_place.md

extern const Rule rule{
    .name = "dns-servers-in-one-place",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dns_servers_in_one_place
