// Finds what stops when machines go down although none of its tasks is on them: the managers' quorum, the ingress, and
// whatever needs them as a file server or as a link between sites.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "planner/operations/apply/evaluation.hpp"

namespace planner::apply {

/// Asks about the running Swarm, and about the spec too, which alone knows the links and the servers outside the Swarm.
std::vector<Problem> risks_beyond_tasks(const Present& present, const Evaluation& evaluation, const Terms& terms,
                                        const std::set<std::string>& node_ids);

}  // namespace planner::apply
