// Regions whose tunnel passes a third region, where a single node forwards the packets.
#include <fmt/format.h>

#include "planner/links/tunnel_ways.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::tunnel_relayed {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([network]
wireguard_port = 51820

[ams]
a = { nodes = [{ hostname = "a1", role = "manager", address = "10.9.0.1", public = "192.0.2.1" }] }
[fra]
a = { nodes = [{ hostname = "b1", role = "manager", address = "10.9.0.2", public = "192.0.2.2" }] }
[lon]
a = { nodes = [{ hostname = "c1", role = "manager", address = "10.9.0.3", public = "192.0.2.3" }] }
[par]  # swarmplan: allow region-single-zone because it shows tunnels
a = { nodes = [{ hostname = "d1", role = "worker", address = "10.9.0.4", public = "192.0.2.4" }] }

[[links]]
between = ["ams", "fra", "lon"]
[[links]]
between = ["fra", "par"]
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([network]
wireguard_port = 51820

[ams]
a = { nodes = [{ hostname = "a1", role = "manager", address = "10.9.0.1", public = "192.0.2.1" }] }
[fra]
a = { nodes = [{ hostname = "b1", role = "manager", address = "10.9.0.2", public = "192.0.2.2" }] }
[par]
a = { nodes = [{ hostname = "c1", role = "manager", address = "10.9.0.3", public = "192.0.2.3" }] }

[[links]]
between = ["ams", "fra", "par"]
)"}};

constexpr std::size_t kPairsNamed = 3;

/// Pairs of regions of the Swarm, "ams and par", whose packets pass a third one.
std::vector<std::string> relayed_pairs(const model::Topology& topology, const links::TunnelWays& ways) {
  std::vector<std::string> pairs;
  const auto region = [&](int index) -> const model::Place& { return topology.places[ways.regions[at(index)]]; };
  for (const links::TunnelWay& way : ways.ways)
    for (const int to : way.to)
      if (to != way.through && way.from < to && !region(way.from).edge && !region(to).edge)
        pairs.push_back(fmt::format("{} and {}", region(way.from).id, region(to).id));
  return pairs;
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.links.empty() || !links::has_tunnels(cluster)) return {};
  const std::vector<std::string> pairs = relayed_pairs(cluster.topology, links::tunnel_ways(cluster));
  if (pairs.empty()) return {};
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("the only tunnel between {} passes a third region, where one node forwards the packets: "
                              "if this node or a link on the way fails, the regions do not reach each other",
                              text::folded(pairs, kPairsNamed)),
       .where = cluster.links.front().where,
       .help = "link every two regions of the Swarm: between = [\"…\", \"…\", \"…\"]"}};
}

}  // namespace

extern const Rule rule{
    .name = "tunnel-relayed",
    .severity = text::Severity::warning,
    .summary = "regions of the Swarm that reach each other only through a third region",
    .why =
        "wireguard.sh joins regions along [[links]]. Two regions without a link reach each other through others, on "
        "one fixed route: WireGuard has no routing protocol, so packets find no other. One node of each region on the "
        "route forwards them. The table of a report counts every way that the links offer; simulate --fail uses the "
        "fixed route.\n"
        "Source: https://www.wireguard.com/#cryptokey-routing",
    .fix = "Link every two regions of the Swarm. Edges need links to their homes only.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::tunnel_relayed
