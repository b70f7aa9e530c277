// Services with unknown placement have no constraints or volumes in the layout, so the rules assume that they can move.
#include "planner/commands/pipeline/unknown_placement.hpp"

#include <set>
#include <string_view>

#include "planner/rules/rule.hpp"

namespace planner::pipeline {
namespace {

std::set<std::string_view> services_without_placement(const live::Swarm& dump) {
  std::set<std::string_view> names;
  for (const live::RunningService& service : dump.services)
    if (service.placement_unknown) names.insert(service.name);
  return names;
}

}  // namespace

void drop_guesses(std::vector<text::Finding>& findings, const live::Swarm& dump) {
  const std::set<std::string_view> unknown = services_without_placement(dump);
  std::erase_if(findings, [&](const text::Finding& finding) {
    const rules::Rule* rule = unknown.contains(finding.place) ? rules::find_rule(finding.rule) : nullptr;
    // The place of a finding on the managers may have the name of a service.
    return rule != nullptr && rules::group_of(*rule).name != "live" && rules::group_of(*rule).name != "quorum";
  });
}

}  // namespace planner::pipeline
