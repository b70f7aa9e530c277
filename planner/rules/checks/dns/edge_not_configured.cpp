// Reports edges to which DNS sends clients, though the plan does not configure their load balancers.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/edges/balancing.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::edge_not_configured {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  constexpr std::size_t kNamed = 4;
  if (!facts.dns || facts.cluster.services_unread) return {};
  const model::Topology& topology = facts.cluster.topology;
  // The rule edge-home-without-loadbalancer reports an edge whose home regions all lack an entry.
  if (std::ranges::any_of(facts.edges.edges, [&](const edges::EdgeReach& reach) {
        return reach.without_entry.size() == topology.places[reach.edge].home.size();
      }))
    return {};
  std::vector<model::PlaceIndex> published;
  std::vector<std::string> names;
  for (const geodns::Entrance& entrance : facts.dns->entrances.regions) {
    const model::Place& place = topology.places[entrance.region];
    if (!place.edge || entrance.addresses.empty() || !edges::managed_entries(topology, entrance.region).empty())
      continue;
    published.push_back(entrance.region);
    names.push_back(place.id);
  }
  const std::string why = published.empty() ? "" : edges::why_not_balanced(facts.cluster);
  if (why.empty()) return {};
  const auto countries = std::ranges::count_if(facts.dns->rows, [&](const geodns::Row& row) {
    return !row.order.choices.empty() &&
           std::ranges::count(published, facts.dns->entrances.regions[row.order.choices.front().entrance].region) > 0;
  });
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("DNS sends the clients of {} {} to {}, which the plan does not set up", countries,
                                   countries == 1 ? "country" : "countries", text::folded(names, kNamed)),
                       fmt::format("it has no haproxy.sh, because {}", why)},
           .where = topology.places[published.front()].where,
           .place = names.front(),
           .help = "give each load balancer and service host of the edges and their homes an `address`, and publish a "
                   "TCP port; or configure the edges yourself before you publish the zone"}};
}

}  // namespace

extern const RulePage page;  // edge_not_configured.md

extern const Rule rule{
    .name = "edge-not-configured",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::edge_not_configured
