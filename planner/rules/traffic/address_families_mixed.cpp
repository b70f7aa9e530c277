// Nodes that other nodes reach by IPv4, and nodes that they reach by IPv6, in one Swarm.
#include <fmt/format.h>

#include <vector>

#include "planner/docker/address.hpp"
#include "planner/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::address_families_mixed {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { nodes = [{ hostname = "a1", role = "manager", address = "192.0.2.1" }] }
b = { nodes = [{ hostname = "b1", role = "manager", address = "192.0.2.2" }] }
c = { nodes = [{ hostname = "c1", role = "manager", address = "2001:db8::3" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { nodes = [{ hostname = "a1", role = "manager", address = "192.0.2.1" }] }
b = { nodes = [{ hostname = "b1", role = "manager", address = "192.0.2.2" }] }
c = { nodes = [{ hostname = "c1", role = "manager", address = "192.0.2.3" }] }
)"}};

constexpr std::size_t kNamedAtMost = 4;

struct Family {
  std::string_view name;
  std::vector<std::string> nodes = {};
  text::SourceRange where = {};  // of the first
};

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized) return {};
  Family v4{"IPv4"}, v6{"IPv6"};
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
    if (!pool.in_swarm || !address) continue;
    Family& family = address->v4 ? v4 : v6;
    if (family.nodes.empty()) family.where = pool.where;
    family.nodes.push_back(node.id);
  }
  const Family& few = v6.nodes.size() <= v4.nodes.size() ? v6 : v4;
  const Family& many = &few == &v6 ? v4 : v6;
  if (few.nodes.empty()) return {};
  return {{.message = fmt::format("{} {} an {} address and {} an {} one: overlay networks connect nodes of one family "
                                  "only, so tasks on the others cannot be reached",
                                  text::folded(few.nodes, kNamedAtMost), few.nodes.size() == 1 ? "has" : "have",
                                  few.name, text::counted(static_cast<int>(many.nodes.size()), "node"), many.name),
           .where = few.where,
           .place = few.nodes.front(),
           .help = fmt::format("give every node an IPv4 address, or every node an IPv6 one (engine {} or later)",
                               docker::over_since(docker::engine_fact("overlay-needs-ipv4")))}};
}

}  // namespace

extern const Rule rule{
    .name = "address-families-mixed",
    .severity = text::Severity::error,
    .summary = "nodes with IPv4 and nodes with IPv6 addresses in one Swarm",
    .why =
        "The address of a node is where other nodes send the packets of overlay networks (VXLAN). Each end of such a "
        "network is set up for 1 address family, that of its own node, and cannot send to a node of the other. The "
        "nodes join and are Ready, and services on 2 of them do not reach each other.\n"
        "Source: https://github.com/moby/moby/pull/46790",
    .fix = "Give all nodes addresses of one family: IPv4, or IPv6 where every engine is 25 or later.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::address_families_mixed
