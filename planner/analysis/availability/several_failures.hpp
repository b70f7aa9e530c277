#pragma once
// An upper bound of the probability that two or more failures together take a part down, for a part with too many
// states or placements to search.
#include "planner/analysis/availability/state_search.hpp"

namespace planner::availability {

double bound_several_failures(const model::Topology& topology, const application::Application& application,
                              const Risks& risks, const PartAtRisk& at_risk);

/// True if each task that is lost starts again on another node, as long as one with room is left.
bool restarts_elsewhere(const application::Part& part, const application::Group& group);

}  // namespace planner::availability
