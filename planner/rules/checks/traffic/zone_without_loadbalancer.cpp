// Zones in a region without a load balancer, if another region has one.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::zone_without_loadbalancer {
namespace {

bool below_endpoint(const model::Topology& topology, model::PlaceIndex index) {
  for (std::optional<model::PlaceIndex> at = index; at; at = place_at(topology, *at).parent)
    if (!place_at(topology, *at).endpoint.empty()) return true;
  return false;
}

/// A load-balancer node, a pool that may grow, or a managed one: an endpoint on the zone or around it.
bool has_loadbalancer(const model::Topology& topology, model::PlaceIndex zone) {
  const model::Place& place = place_at(topology, zone);
  for (const model::PoolIndex index : model::pools_of(place)) {
    const model::Pool& pool = topology.pools[index];
    if (pool.role == model::Role::loadbalancer && (pool.count > 0 || pool.scaling)) return true;
  }
  return below_endpoint(topology, zone);
}

/// edge-home-without-loadbalancer reports it.
bool is_home(const model::Topology& topology, const model::Place& region) {
  return std::ranges::any_of(topology.places, [&](const model::Place& edge) {
    return std::ranges::any_of(edge.home, [&](model::PlaceIndex home) { return &topology.places[home] == &region; });
  });
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  std::vector<const model::Place*> lacking;
  std::string with;
  for (const model::Place& place : topology.places) {
    if (place.level != model::Level::region) continue;
    const bool has =
        std::ranges::any_of(place.children, [&](model::PlaceIndex zone) { return has_loadbalancer(topology, zone); });
    if (!has)
      lacking.push_back(&place);
    else if (with.empty())
      with = place.id;
  }
  std::vector<text::Finding> findings;
  if (with.empty()) return findings;
  std::erase_if(lacking, [&](const model::Place* region) { return is_home(topology, *region); });
  for (const model::Place* region : lacking)
    for (const model::PlaceIndex index : region->children) {
      const model::Place& zone = place_at(topology, index);
      if (is_witness(topology, zone)) continue;  // nobody to send traffic to
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("no zone of {} has a load balancer, but {} has", region->id, with),
                       fmt::format("traffic for {} comes through another region and stops when that one does",
                                   zone.id)},
           .where = zone.where,
           .place = zone.id,
           .help = facts.cluster.live ? fmt::format("join a node in {}, and run docker node update --label-add "
                                                    "role=loadbalancer NODE",
                                                    zone.id)
                                      : fmt::format("set loadbalancer = 1 in {}; if your provider runs the load "
                                                    "balancer, set endpoint = \"NAME\" on {}",
                                                    zone.id, region->id)});
    }
  return findings;
}

}  // namespace

extern const RulePage page;  // zone_without_loadbalancer.md

extern const Rule rule{
    .name = "zone-without-loadbalancer",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::zone_without_loadbalancer
