// Two sites with managers in both: no distribution of managers survives the loss of either.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::two_sites_only {
namespace {

/// The outermost of group, region and zone that has more than one site.
std::optional<model::Level> outermost_level(const model::Topology& topology) {
  for (const model::Level level : {model::Level::group, model::Level::region, model::Level::zone})
    if (sites_of(topology, level).size() > 1) return level;
  return std::nullopt;
}

int managers_in(const Facts& facts, model::PlaceIndex place) {
  for (const quorum::DomainQuorum& result : facts.quorum->domains)
    if (facts.cluster.topology.domains[result.domain].place == place) return result.managers;
  return 0;
}

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::optional<model::Level> level = outermost_level(topology);
  if (!level) return {};
  const std::vector<model::PlaceIndex> sites = sites_of(topology, *level);
  if (sites.size() != 2) return {};
  const int first = managers_in(facts, sites[0]);
  const int second = managers_in(facts, sites[1]);
  // With two groups, managers in a region without a group are a third site.
  if (first == 0 || second == 0 || first + second != facts.quorum->managers) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("{} and {} are the only {}s, with {} and {} of {} managers",
                                   text::domain_name(place_at(topology, sites[0]).id),
                                   text::domain_name(place_at(topology, sites[1]).id), model::name_of(*level), first,
                                   second, facts.quorum->managers),
                       "one of them always has half of the managers or more, and losing that one loses the quorum"},
           .where = where_of_managers(facts.cluster),
           .help = managers_fix(facts)}};
}

}  // namespace

extern const RulePage page;  // two_sites_only.md

extern const Rule rule{
    .name = "two-sites-only",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::two_sites_only
