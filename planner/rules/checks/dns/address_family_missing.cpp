// Regions that only clients with IPv6 reach.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::address_family_missing {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || facts.dns_weaknesses->without_ipv4.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> regions = model::place_ids(topology, facts.dns_weaknesses->without_ipv4);
  const bool all = regions.size() == facts.dns->entrances.regions.size();
  const model::Place& first = topology.places[facts.dns_weaknesses->without_ipv4.front()];
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("the load balancers of {} have IPv6 addresses only", text::enumerate(regions)),
                       fmt::format("clients with IPv4 {}", all ? "get no answer" : "get another region")},
           .where = first.where,
           .place = first.id,
           .help = fmt::format("add a load balancer with an IPv4 address in {}", text::enumerate(regions))}};
}

}  // namespace

extern const RulePage page;  // address_family_missing.md

extern const Rule rule{
    .name = "address-family-missing",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::address_family_missing
