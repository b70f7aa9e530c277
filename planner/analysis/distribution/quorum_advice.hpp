#pragma once
// Where the members of a data quorum should be, by the same search as for the managers.
#include <optional>

#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/distribution/advice.hpp"

namespace planner::distribution {

/// The quorum keeps its number of members, unless it tolerates the loss of none. A node holds at most one task of it.
/// Where Swarm chooses the nodes, `now` has no members. Returns nullopt if the places of some members are not known.
std::optional<Advice> advise_on_quorum(const model::Cluster& cluster, const application::Application& application,
                                       const application::Verdict& verdict, const application::Part& part);

}  // namespace planner::distribution
