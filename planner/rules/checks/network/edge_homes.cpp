// The ways from an edge to its homes.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::edge_home_without_loadbalancer {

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

}  // namespace planner::rules::edge_home_without_loadbalancer

namespace planner::rules::edge_service_bound {
namespace {

/// The constraint that holds the service in one place; empty if none does.
std::string holding_constraint(const model::Service& service) {
  for (const std::string& text : model::values_of(service.constraints)) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(text);
    if (!constraint || !constraint->equal) continue;
    for (const std::string_view key : {"node.labels.group", "node.labels.region", "node.labels.zone",
                                       "node.labels.rack", "node.hostname", "node.id"})
      if (constraint->key == key) return text;
  }
  return "";
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const stackfile::DataPlaces places(facts.cluster.objects.volumes, facts.cluster.shared);
  for (const model::Service& service : facts.cluster.services) {
    if (!service.edge) continue;
    text::Finding finding{.where = service.where, .place = service.name};
    if (const stackfile::KeptData data = places.of(service); data.may_stay_behind() && !data.what.empty()) {
      finding.message = {
          fmt::format("services.{} runs at the edges and holds data: {}. What is written at an edge stays there",
                      service.name, data.what),
          "no region and no other edge ever sees it"};
      finding.help = "keep the data in a region, and let the service at the edge ask for it; tmpfs holds a cache";
    } else if (const std::string held = holding_constraint(service); !held.empty()) {
      finding.message =
          fmt::format("services.{} runs at the edges, but {} pins it to one location", service.name, held);
      finding.help = "drop edge = true, or the constraint";
    } else {
      continue;
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace planner::rules::edge_service_bound

namespace planner::rules::edge_single_way {
namespace {

bool linked(const model::Cluster& cluster, model::PlaceIndex a, model::PlaceIndex b) {
  const auto region = [&](model::PlaceIndex place) {
    return model::ancestor(cluster.topology, place, model::Level::region).value_or(place);
  };
  return std::ranges::any_of(cluster.links, [&](const model::Link& link) {
    const model::PlaceIndex from = region(link.from), to = region(link.to);
    return (from == a && to == b) || (from == b && to == a);
  });
}

/// A link to a home helps only if the home lies outside what all ways share. Links to other regions may not: packets
/// in tunnels pass them only where the spec has no shorter way.
std::string cure(const model::Cluster& cluster, const edges::EdgeReach& reach) {
  const model::Topology& topology = cluster.topology;
  const model::Place& edge = topology.places[reach.edge];
  if (edge.home.size() == 1)
    return fmt::format("name a second home after {}, and give {} a link that leads there",
                       topology.places[edge.home.front()].id, edge.id);
  const bool declared = std::ranges::any_of(topology.domains, [&](const model::FailureDomain& domain) {
    return !domain.place && std::ranges::find(reach.shared, domain.id) != reach.shared.end();
  });
  for (const model::PlaceIndex home : edge.home) {
    const std::string& id = topology.places[home].id;
    if (!declared && !cluster.links.empty() && !linked(cluster, reach.edge, home) &&
        std::ranges::find(reach.shared, id) == reach.shared.end())
      return fmt::format("give {} a link of its own to {}, its other home", edge.id, id);
  }
  return fmt::format("name one more home of {} that does not depend on {}{}", edge.id,
                     reach.shared.empty() ? "what the others need" : text::join(reach.shared, " or "),
                     cluster.links.empty() ? "" : ", and link the two");
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const edges::EdgeReach& reach : facts.edges.edges) {
    if (reach.ways != 1 || reach.ways_at_most != 1) continue;
    if (!reach.without_entry.empty()) continue;  // edge-home-without-loadbalancer has the better cure
    const model::Place& edge = facts.cluster.topology.places[reach.edge];
    const std::string shared = text::join(reach.shared, " or ");
    findings.push_back(
        {.severity = text::Severity::warning,
         .message =
             reach.shared.empty()
                 ? fmt::format("no two ways of {} to its homes are separate: each two share a link, a region or a "
                               "custom failure domain",
                               edge.id)
                 : fmt::format("{} has one way home: without {} it is dark", edge.id, shared),
         .where = edge.where,
         .place = edge.id,
         .help = cure(facts.cluster, reach)});
  }
  return findings;
}

}  // namespace planner::rules::edge_single_way
