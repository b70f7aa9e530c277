// Nodes with IPv6 addresses on engines whose overlay networks need IPv4.
#include <fmt/format.h>

#include "planner/docker/address.hpp"
#include "planner/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::addresses_too_new_for_engine {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([cluster]
engine = "24.0"

[fra]
a = { nodes = [{ hostname = "a1", role = "manager", address = "2001:db8::1" }] }
b = { nodes = [{ hostname = "b1", role = "manager", address = "2001:db8::2" }] }
c = { nodes = [{ hostname = "c1", role = "manager", address = "2001:db8::3" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([cluster]
engine = "28.5"

[fra]
a = { nodes = [{ hostname = "a1", role = "manager", address = "2001:db8::1" }] }
b = { nodes = [{ hostname = "b1", role = "manager", address = "2001:db8::2" }] }
c = { nodes = [{ hostname = "c1", role = "manager", address = "2001:db8::3" }] }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  constexpr const docker::EngineFact& fact = docker::engine_fact("overlay-needs-ipv4");
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control != model::Control::centralized) return {};
  if (docker::holds_on_any(fact, cluster.engines) != docker::Holds::yes) return {};
  for (const model::Node& node : cluster.topology.nodes) {
    const model::Pool& pool = cluster.topology.pools[node.pool];
    const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
    if (!pool.in_swarm || !address || address->v4) continue;
    return {{.message = fmt::format("{} has the address {}, and engine {} connects nodes only through IPv4: tasks on "
                                    "two nodes cannot reach each other",
                                    node.id, node.address, docker::worst(fact, cluster.engines)->version),
             .where = pool.where,
             .place = node.id,
             .help = fmt::format("give every node an IPv4 address, or upgrade every engine to {} or later",
                                 docker::over_since(fact))}};
  }
  return {};
}

}  // namespace

extern const Rule rule{
    .name = "addresses-too-new-for-engine",
    .severity = text::Severity::error,
    .summary = "nodes with IPv6 addresses on engines before 25.0",
    .why =
        "Nodes join by IPv6 and are Ready on every engine. But before 25.0 an overlay network sends its packets "
        "(VXLAN) only to IPv4 addresses, so a service reaches the tasks on its own node and no others. Seen on "
        "20.10.24, where every packet is lost; "
        "26.1.5 and 28.5.2 pass them.\n"
        "Source: https://github.com/moby/moby/pull/46790",
    .fix = "Upgrade every engine to 25.0 or later, or use IPv4 between the nodes.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::addresses_too_new_for_engine
