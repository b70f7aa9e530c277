// Regions whose load balancers have names, while others have addresses.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::region_by_name_alone {
namespace {

bool is_address(const std::string& text) { return docker::parse_subnet(text).has_value(); }

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<std::string> regions;
  const geodns::Entrance* first = nullptr;
  bool others = false;
  for (const geodns::Entrance& entrance : facts.dns->entrances.regions) {
    if (std::ranges::any_of(entrance.addresses, is_address)) {
      others = true;
    } else if (!entrance.addresses.empty()) {
      if (first == nullptr) first = &entrance;
      regions.push_back(topology.places[entrance.region].id);
    }
  }
  if (!others || first == nullptr) return {};
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("the load balancer of {} has a name, {}, and those of other regions have addresses",
                                   text::enumerate(regions), text::shortened(first->addresses.front())),
                       fmt::format("one DNS name cannot have both, so the files for DNS leave {} out",
                                   regions.size() == 1 ? "this region" : "these regions")},
           .where = topology.places[first->region].where,
           .place = topology.places[first->region].id,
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
