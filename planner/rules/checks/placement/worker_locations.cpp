// How the workers are spread over the locations.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/goal_results.hpp"
#include "planner/rules/wording/sites.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::rules::place_named_like_level {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.live) return findings;
  for (const model::Place& place : facts.cluster.topology.places) {
    if (place.children.empty() || (place.name != "regions" && place.name != "zones")) continue;
    const model::Place& inner = facts.cluster.topology.places[place.children.front()];
    const std::string_view level = model::name_of(inner.level);
    findings.push_back({.severity = text::Severity::info,
                        .message = {fmt::format("{} is taken for the name of a {}, and {} for a {}", place.name,
                                                model::name_of(place.level), inner.name, level),
                                    "the depth of a table tells whether it is a region or a zone"},
                        .where = place.where,
                        .place = place.id,
                        .help = fmt::format("leave `{}` out, and write each zone as [REGION.ZONE]", place.name)});
  }
  return findings;
}

}  // namespace planner::rules::place_named_like_level

namespace planner::rules::region_single_zone {
namespace {

model::RoleCounts roles_in(const model::Topology& topology, const model::Place& place) {
  model::RoleCounts counts;
  for (const model::PoolIndex index : model::pools_of(place)) {
    const model::Pool& pool = topology.pools[index];
    if (pool.role == model::Role::manager) counts.manager += pool.count;
    if (pool.role == model::Role::worker) counts.worker += pool.scaling && pool.count == 0 ? 1 : pool.count;
  }
  return counts;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  std::vector<const model::Place*> regions;
  for (const model::PlaceIndex index : sites_of(topology, model::Level::region))
    if (roles_in(topology, place_at(topology, index)).total() > 0) regions.push_back(&place_at(topology, index));
  std::vector<text::Finding> findings;
  if (regions.size() < 2) return findings;
  for (const model::Place* region : regions) {
    if (region->children.size() != 1 || is_witness(topology, *region)) continue;
    const model::Place& zone = place_at(topology, region->children.front());
    const model::RoleCounts counts = roles_in(topology, *region);
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("{} has only one zone, {}", region->id, zone.name),
                     fmt::format("losing that zone loses the whole region, with {} and {}",
                                 text::counted(counts.manager, "manager"), text::counted(counts.worker, "worker"))},
         .where = region->where,
         .place = region->id,
         .help = fmt::format("move some nodes of {} to a second zone, or ignore this rule if one zone is intended",
                             region->id)});
  }
  return findings;
}

}  // namespace planner::rules::region_single_zone

namespace planner::rules::workers_in_one_domain {
namespace {

bool misses_a_goal(const Facts& facts, const model::FailureDomain& domain) {
  return std::ranges::any_of(facts.cluster.goals.application, [&](const auto& goal) {
    return goal.losses.front().first == domain.level && loss_of_all_workers(facts, goal);
  });
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::FailureDomain* domain = domain_of_all_workers(facts);
  if (domain == nullptr || leaves_service_without_node(facts, *domain)) return {};
  const bool may_grow = may_grow_without(facts, {domain->id});
  if (!may_grow && misses_a_goal(facts, *domain)) return {};
  const bool certain = domain->level == "zone" && !may_grow;
  return {{.severity = certain ? text::Severity::warning : text::Severity::info,
           .message = {all_workers_words(facts, *domain),
                       fmt::format("when it fails, Swarm has no worker on which to restart a task{}",
                                   may_grow ? ", until an autoscaled pool grows" : "")},
           .where = domain->where,
           .place = domain->id,
           .help = workers_fix(facts, *domain)}};
}

}  // namespace planner::rules::workers_in_one_domain

namespace planner::rules::workers_mostly_in_one_zone {

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (sites_of(topology, model::Level::zone).size() < 2) return {};
  const int total = facts.workers.total();
  for (const model::DomainIndex index : facts.workers.after.indices()) {
    const model::FailureDomain& domain = topology.domains[index];
    const int left = facts.workers.after[index].most;
    if (domain.level != "zone" || left == 0 || 3 * left >= total) continue;
    return {{.severity = text::Severity::info,
             .message = {fmt::format("{} holds {} of the {} nodes that run tasks", domain.id, total - left, total),
                         fmt::format("when it fails, the other {} must carry the whole load",
                                     left == 1 ? "one" : std::to_string(left))},
             .where = domain.where,
             .place = domain.id,
             .help = workers_fix(facts, domain)}};
  }
  return {};
}

}  // namespace planner::rules::workers_mostly_in_one_zone
