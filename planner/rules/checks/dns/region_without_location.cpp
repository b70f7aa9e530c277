// Regions with a load balancer and no location.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::region_without_location {
namespace {

constexpr std::size_t kNamedAtMost = 6;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns || facts.dns->entrances.without_location.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> regions = model::place_ids(topology, facts.dns->entrances.without_location);
  const model::Place& first = topology.places[facts.dns->entrances.without_location.front()];
  const bool one = regions.size() == 1;
  if (one && facts.dns->entrances.regions.empty()) return {};  // nothing to choose from
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("{} {} and no location, so DNS cannot compute whose nearest region {}",
                               text::folded(regions, kNamedAtMost), one ? "has a load balancer" : "have load balancers",
                               one ? "it is" : "they are"),
                   "no client gets there"},
       .where = first.where,
       .place = first.id,
       .help = fmt::format("add location = {{ lat = …, lon = … }} to [{}]{}", first.id, one ? "" : " and the others")}};
}

}  // namespace

extern const RulePage page;  // region_without_location.md

extern const Rule rule{
    .name = "region-without-location",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::region_without_location
