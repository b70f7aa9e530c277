// Several managers, several zones, and all managers in the same one.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::managers_in_one_zone {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers < 2) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<std::string> zones;
  for (const model::PlaceIndex index : sites_of(topology, model::Level::zone))
    zones.push_back(place_at(topology, index).id);
  if (zones.size() < 2) return {};
  const auto all_in = std::ranges::find_if(facts.quorum->domains, [&](const quorum::DomainQuorum& result) {
    return topology.domains[result.domain].level == "zone" && result.managers == facts.quorum->managers;
  });
  if (all_in == facts.quorum->domains.end()) return {};
  const model::FailureDomain& zone = topology.domains[all_in->domain];
  std::erase(zones, zone.id);
  return {{.message = {fmt::format("all {} managers are in {}, one of {} zones", facts.quorum->managers, zone.id,
                                   zones.size() + 1),
                       "when it fails, no manager is left to run the other zones"},
           .where = zone.where,
           .place = zone.id,
           .help = managers_fix(facts)}};
}

}  // namespace

extern const RulePage page;  // managers_in_one_zone.md

extern const Rule rule{
    .name = "managers-in-one-zone",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::managers_in_one_zone
