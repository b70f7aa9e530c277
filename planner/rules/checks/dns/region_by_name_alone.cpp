// Regions whose load balancers have names, while others have addresses.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::region_by_name_alone {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<model::PlaceIndex> places;
  for (const auto& [region, why] : facts.dns->entrances.unlisted)
    if (why == geodns::Unlisted::only_name) places.push_back(region);
  if (places.empty()) return {};
  const std::vector<std::string> regions = model::place_ids(topology, places);
  const model::Place& first = topology.places[places.front()];
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("the load balancer of {} has a name, and those of other regions have addresses",
                                   text::enumerate(regions)),
                       fmt::format("one DNS name cannot have both, so the files for DNS leave {} out",
                                   regions.size() == 1 ? "this region" : "these regions")},
           .where = first.where,
           .place = first.id,
           .help = "the fixed address of the load balancer, if its provider gives one; or names for all regions"}};
}

}  // namespace

extern const RulePage page;  // region_by_name_alone.md

extern const Rule rule{
    .name = "region-by-name-alone",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::region_by_name_alone
