// A home region that has no load balancer serves no edge.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::edge_home_without_loadbalancer {
namespace {

/// One finding for each home, however many edges name it.
std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  std::vector<text::Finding> findings;
  for (const model::PlaceIndex home : topology.places.indices()) {
    std::vector<std::string> edges;
    for (const edges::EdgeReach& reach : facts.edges.edges)
      if (std::ranges::find(reach.without_entry, home) != reach.without_entry.end())
        edges.push_back(topology.places[reach.edge].id);
    if (edges.empty()) continue;
    const model::Place& place = topology.places[home];
    findings.push_back({.message = {fmt::format("{} {} at home in {}, which has no load balancer",
                                                text::enumerate(edges), edges.size() == 1 ? "is" : "are", place.id),
                                    fmt::format("it never serves {}", edges.size() == 1 ? "it" : "them")},
                        .where = place.where,
                        .place = place.id,
                        .help = fmt::format("loadbalancer = 1 in a zone of {0}, endpoint = \"NAME\" on {0} where the "
                                            "provider runs one, or another home",
                                            place.id)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // edge_home_without_loadbalancer.md

extern const Rule rule{
    .name = "edge-home-without-loadbalancer",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::edge_home_without_loadbalancer
