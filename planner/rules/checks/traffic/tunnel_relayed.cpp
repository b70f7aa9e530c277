// Regions whose tunnel passes a third region, where a single node forwards the packets.
#include <fmt/format.h>

#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::tunnel_relayed {
namespace {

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
       .message = {fmt::format("the only tunnel between {} passes a third region, where one node forwards the packets",
                               text::folded(pairs, kPairsNamed)),
                   "if this node or a link on the way fails, the regions do not reach each other"},
       .where = cluster.links.front().where,
       .help = "link every two regions of the Swarm: between = [\"…\", \"…\", \"…\"]"}};
}

}  // namespace

extern const RulePage page;  // tunnel_relayed.md

extern const Rule rule{
    .name = "tunnel-relayed",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::tunnel_relayed
