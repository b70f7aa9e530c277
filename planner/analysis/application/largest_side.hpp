#pragma once
// Counts how many members of a quorum (the managers, or a replicated store such as etcd) remain connected after a
// network partition. The failure analysis compares that count with the number of members that the quorum needs.
#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

/// A side is one surviving member and all members to which it can still connect. These need not reach each other. The
/// size of the largest side depends on where Swarm has placed the members. The fields give that size for the worst and
/// for the best placement.
struct LargestSide {
  int at_worst = 0;
  int at_best = 0;
};

/// Returns the most members of the quorum `part` that any one surviving member reaches, itself included. `part` belongs
/// to `application`, the model that says on which hosts members may run. Members for which the model has neither a
/// fixed host nor possible hosts are not counted. `loss` describes the failed hosts, and its `partition` must be set.
LargestSide largest_side(const Application& application, const Part& part, const HostLoss& loss);

}  // namespace planner::application
