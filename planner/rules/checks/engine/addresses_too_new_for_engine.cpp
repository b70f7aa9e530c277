// Nodes with IPv6 addresses on engines whose overlay networks need IPv4.
#include <fmt/format.h>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::addresses_too_new_for_engine {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  constexpr const docker::EngineFact& fact = docker::engine_fact("overlay-needs-ipv4");
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control != model::Control::centralized) return {};
  if (docker::holds_on_any(fact, cluster.engines) != docker::Holds::yes) return {};
  for (const model::Node& node : cluster.topology.nodes) {
    const model::Pool& pool = cluster.topology.pools[node.pool];
    const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
    if (!pool.in_swarm || !address || address->v4) continue;
    return {{.message = {fmt::format("{} has the address {}, and engine {} connects nodes only through IPv4", node.id,
                                     node.address, docker::worst(fact, cluster.engines)->version),
                         "tasks on two nodes cannot reach each other"},
             .where = pool.where,
             .place = node.id,
             .help = fmt::format("give every node an IPv4 address, or upgrade every engine to {} or later",
                                 docker::over_since(fact))}};
  }
  return {};
}

}  // namespace

extern const RulePage page;  // addresses_too_new_for_engine.md

extern const Rule rule{
    .name = "addresses-too-new-for-engine",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::addresses_too_new_for_engine
