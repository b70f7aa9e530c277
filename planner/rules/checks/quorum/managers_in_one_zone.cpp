// Several managers, several zones, and all managers in the same one.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::managers_in_one_zone {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers < 2) return {};
  const model::FailureDomain* zone = domain_of_all_managers(facts);
  if (zone == nullptr || zone->level != "zone") return {};
  return {{.severity = severity_of_lost_quorum(facts.cluster, zone->level),
           .message = {fmt::format("all {} managers are in {}, one of {} zones", facts.quorum->managers, zone->id,
                                   sites_of(facts.cluster.topology, model::Level::zone).size()),
                       "when it fails, no manager is left to run the other zones"},
           .where = zone->where,
           .place = zone->id,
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
