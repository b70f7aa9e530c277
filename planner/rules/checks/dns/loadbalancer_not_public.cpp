// Load balancers with an address that clients cannot reach.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::loadbalancer_not_public {
namespace {

constexpr std::size_t kNamedAtMost = 6;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || facts.dns_weaknesses->without_public.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<std::string> names;
  for (const model::NodeIndex node : facts.dns_weaknesses->without_public) names.push_back(topology.nodes[node].id);
  const model::Node& first = topology.nodes[facts.dns_weaknesses->without_public.front()];
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("{} {} no public address{}", text::folded(names, kNamedAtMost),
                               names.size() == 1 ? "has" : "have",
                               first.address.empty() ? "" : fmt::format(", and {} is a private one", first.address)),
                   "DNS cannot send clients there"},
       .where = topology.pools[first.pool].where,
       .place = first.id,
       .help = "add public = \"ADDRESS\", the address that clients reach"}};
}

}  // namespace

extern const RulePage page;  // loadbalancer_not_public.md

extern const Rule rule{
    .name = "loadbalancer-not-public",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::loadbalancer_not_public
