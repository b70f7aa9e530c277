// One zone, rack or declared domain with every load balancer, while other nodes are elsewhere.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::all_loadbalancers_in_one_domain {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
a = { loadbalancer = 2, services = 2 }
b = { services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
a = { loadbalancer = 1, services = 2 }
b = { loadbalancer = 1, services = 2 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || !facts.dns_weaknesses->takes_all) return {};
  const model::Topology& topology = facts.cluster.topology;
  const model::FailureDomain& domain = topology.domains[*facts.dns_weaknesses->takes_all];
  const auto left = topology.nodes.size() - model::nodes_of(topology, domain).size();
  return {
      {.severity = domain.place ? text::Severity::error : text::Severity::warning,
       .message = fmt::format("losing {} takes every load balancer: DNS has no other answer, and no client reaches the "
                              "{} that {} left",
                              domain.id, left == 1 ? "node" : fmt::format("{} nodes", left), left == 1 ? "is" : "are"),
       .where = domain.where,
       .place = domain.id,
       .help = fmt::format("loadbalancer = 1 outside {}", domain.id)}};
}

}  // namespace

extern const Rule rule{
    .name = "all-loadbalancers-in-one-domain",
    .severity = text::Severity::error,
    .summary = "one loss takes every load balancer, so DNS has no other answer",
    .why =
        "A DNS server leaves out load balancers that fail their health check. If all of them fail, it returns the "
        "dead ones. So if one zone, rack or provider holds every load balancer, its loss stops the whole service, no "
        "matter how many nodes are left. `zone-without-loadbalancer` reports regions without any.\n"
        "Source: "
        "https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/health-checks-how-route-53-chooses-records.html",
    .fix = "Put a load balancer into a second zone; if one provider holds all of them, into a second provider.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::all_loadbalancers_in_one_domain
