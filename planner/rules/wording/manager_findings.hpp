#pragma once
// The severity and the position of the findings on managers. The rules share them, so that no placement of the managers
// gets a milder finding than one that survives more.
#include <string_view>

#include "planner/base/text/finding.hpp"
#include "planner/rules/facts.hpp"

namespace planner::rules {

/// Returns the goal `survive` for this level alone, or null.
const model::SurvivalGoal* survival_goal_of(const model::Cluster& cluster, std::string_view level);

/// Returns the severity of losing the quorum with one domain of the level.
text::Severity severity_of_lost_quorum(const model::Cluster& cluster, std::string_view level);

/// Returns a place that has every manager although the Swarm has other places of its level, or null. It prefers a zone,
/// and then a rack. `facts` must have a quorum.
const model::FailureDomain* domain_of_all_managers(const Facts& facts);

/// Returns the position for a finding on the number of managers. Environments share [cluster] through their base, so
/// for a spec that extends another, it is the line of the first managers.
text::SourceRange where_of_managers(const model::Cluster& cluster);

}  // namespace planner::rules
