#pragma once
// Groups interchangeable machines, which shrinks the search for a safe order of manager promotions and demotions during
// a migration. A failure domain, such as a zone or rack, is fatal if its loss alone costs the managers their quorum.
// The search avoids steps that make a domain fatal, unless the SafetyBaseline accepts that domain because it is fatal
// before or after the migration anyway. A Machine gives a node's failure domains as numbers, and says whether it is a
// manager at the start and at the end. `machines` lists the nodes of both times.
#include <cstddef>
#include <span>
#include <vector>

#include "planner/analysis/roles/exposure.hpp"

namespace planner::roles {

/// A `leaving` machine is a manager only at the start, a `spare` one may be a manager temporarily, and a `wanted` one
/// is a manager at the end. Demotions prefer machines in this order.
enum class WantedRole { leaving, spare, wanted };

struct MachineGroup {
  std::vector<int> domains;  // The machines lie in these domains. Those that group_alike ignores are left out.
  WantedRole wanted_role = WantedRole::spare;
  bool leader = false;  // If true, the group consists of the Raft leader alone.
  /// The indices refer to the input of group_alike. Current managers come first; otherwise the input order is kept.
  std::vector<std::size_t> machines;
  int managers = 0;  // This many of the machines are reachable managers now.
};

/// Groups the machines that have the same wanted role and the same domains. A machine is left out unless it is a
/// reachable manager now, a manager at the end, or marked Machine::spare. The comparison ignores the domains that
/// `baseline`, computed from the same machines, accepts. Of the remaining domains it uses only the outermost: if a zone
/// and its rack both remain, it ignores the rack, which is never fatal unless the zone is.
std::vector<MachineGroup> group_alike(std::span<const Machine> machines, const SafetyBaseline& baseline);

}  // namespace planner::roles
