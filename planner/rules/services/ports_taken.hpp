#pragma once
// Ports that services of two stack files publish. In one Swarm only one of them can have each.
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

/// Returns true if two services of different files are the same one.
using SameService = bool (*)(const model::Service&, const model::Service&);

/// A finding for each port of `stack` that another service of `other` publishes too. At most 1,000 ports of each file
/// are compared.
std::vector<text::Finding> ports_taken(const stackfile::StackFile& stack, const stackfile::StackFile& other,
                                       SameService same, bool one_swarm = false);

}  // namespace planner::rules
