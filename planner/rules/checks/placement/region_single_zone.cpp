// One of several regions consists of a single zone.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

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

}  // namespace

extern const RulePage page;  // region_single_zone.md

extern const Rule rule{
    .name = "region-single-zone",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::region_single_zone
