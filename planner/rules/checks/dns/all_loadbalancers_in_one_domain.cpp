// One zone, rack or declared domain with every load balancer, while other nodes are elsewhere.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::all_loadbalancers_in_one_domain {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || !facts.dns_weaknesses->takes_all) return {};
  const model::Topology& topology = facts.cluster.topology;
  const model::FailureDomain& domain = topology.domains[*facts.dns_weaknesses->takes_all];
  const auto left = topology.nodes.size() - model::nodes_of(topology, domain).size();
  return {{.severity = domain.place ? text::Severity::error : text::Severity::warning,
           .message = {fmt::format("losing {} takes every load balancer", text::domain_name(domain.id)),
                       fmt::format("DNS has no other answer, and no client reaches the {} that {} left",
                                   left == 1 ? "node" : fmt::format("{} nodes", left), left == 1 ? "is" : "are")},
           .where = domain.where,
           .place = domain.id,
           .help = fmt::format("loadbalancer = 1 outside {}", domain.id)}};
}

}  // namespace

extern const RulePage page;  // all_loadbalancers_in_one_domain.md

extern const Rule rule{
    .name = "all-loadbalancers-in-one-domain",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::all_loadbalancers_in_one_domain
