#pragma once
// Which machines change their role to reach a distribution of the managers.
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/distribution/seats.hpp"

namespace planner::distribution {

/// Managers that a spec gains, because it names no machine that could be promoted.
struct AddedManagers {
  model::PlaceIndex place{};
  int count = 0;
  std::vector<std::string> domains;  // declared domains that hold these managers, but not their whole place
};

struct RoleChanges {
  std::vector<model::NodeIndex> promote, demote;
  std::vector<model::NodeIndex> remove;  // counted managers of a spec
  std::vector<AddedManagers> add;
};

struct MachineHints {
  std::set<std::string> named;      // host names that a spec writes out; every node of a running Swarm counts as named
  std::set<model::NodeIndex> busy;  // they hold data or a vote, so others change their role first
  std::string leader;               // it is the last to be demoted
};

/// `seating`: from manager_seating. `counts` may have one more entry, for a new site, which is left out.
RoleChanges role_changes(const model::Cluster& cluster, const Seating& seating, const Counts& counts,
                         const MachineHints& hints);

}  // namespace planner::distribution
