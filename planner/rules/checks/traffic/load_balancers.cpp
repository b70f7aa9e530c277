// The way from a load balancer to a service.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::loadbalancer_unanswered {
namespace {

text::Finding finding_on_hosts(const model::Cluster& cluster, const model::Hazard& hazard) {
  static constexpr std::array<std::string_view, 1> kSaysMore{"only-port-dropped"};
  if (hazard.service.empty())
    return {.severity = text::Severity::warning,
            .message = {hazard.why, "the load balancers can serve no request"},
            .where = cluster.services.front().where,
            .help = hazard.fix,
            .same_as = kSaysMore};
  return {.severity = text::Severity::info,
          .message = {hazard.why, "the load balancers do not forward it"},
          .where = std::ranges::find(cluster.services, hazard.service, &model::Service::name)->where,
          .place = hazard.service,
          .help = hazard.fix};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Hazard& hazard : application::find_balancer_reach(facts.cluster, facts.stack).hazards) {
    if (facts.cluster.control == model::Control::decentralized) {
      findings.push_back(finding_on_hosts(facts.cluster, hazard));
      continue;
    }
    const bool is_condition = hazard.kind == text::Bearing::Kind::condition;
    const auto service = std::ranges::find(facts.cluster.services, hazard.service, &model::Service::declared_name);
    findings.push_back(
        {.severity = is_condition                                  ? text::Severity::info
                     : hazard.kind == text::Bearing::Kind::certain ? text::Severity::error
                                                                   : text::Severity::warning,
         .message = {fmt::format("the load balancers do not lead to {}, because {}", hazard.service, hazard.why),
                     is_condition ? "a request to them is refused, unless you forward it"
                                  : "clients reach addresses where the port may be closed"},
         .where = service->where,
         .place = hazard.service,
         .help = hazard.fix});
  }
  const application::Part* entry = application::find_part(facts.application, application::PartKind::entry);
  if (facts.cluster.dns && entry != nullptr && entry->members.silent > 0)
    findings.push_back({.severity = text::Severity::info,
                        .message = {fmt::format("the application's port in host mode is not open on {} of the load "
                                                "balancers",
                                                entry->members.silent),
                                    "they are in no DNS record, and the report does not count them"},
                        .where = facts.cluster.dns->where,
                        .help = "run the service that has the port on every load balancer"});
  return findings;
}

}  // namespace planner::rules::loadbalancer_unanswered

namespace planner::rules::mesh_crosses_regions {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (std::ranges::all_of(facts.cluster.services, &model::Service::placeholder)) return findings;
  for (const edges::MeshTraffic& each : facts.mesh)
    if (each.leaves_region > 0)
      findings.push_back(
          {.severity = text::Severity::info,
           .message =
               fmt::format("services.{} publishes a port through the routing mesh, which sends about {:.0f} % of "
                           "the requests to a task in another region",
                           each.service, 100 * each.leaves_region),
           .where = where_of(facts.stack, each.service),
           .place = each.service,
           .help = "make the service global, and publish the port in host mode: each node then answers itself"});
  return findings;
}

}  // namespace planner::rules::mesh_crosses_regions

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

}  // namespace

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

}  // namespace planner::rules::zone_without_loadbalancer
