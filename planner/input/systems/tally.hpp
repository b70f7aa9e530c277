#pragma once
// Counts the tasks and votes of selected servers of one cluster, such as an etcd cluster. The counts are used to work
// out its quorum, which says how many members must be up. Each Member of a `group` is one service of the cluster with
// its settings, and each task of that service is one server.
#include <functional>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

struct Tally {
  /// The caller completes this quorum. `quorum.services` lists the selected services, except those with 0 replicas. For
  /// reports, `quorum.assumption` says what was assumed about the settings, and `quorum.uncertainty` why the result is
  /// uncertain. Each comes from the first service of the group that has one.
  model::DataQuorum quorum;
  /// The list has the number of votes of each task, for the services whose number of tasks is known.
  std::vector<int> weights;
  /// The number of tasks of some service depends on the nodes or on a variable.
  bool size_unknown = false;
  /// This many selected services have 0 replicas.
  int stopped = 0;
  /// A setting that names all voters, such as etcd's --initial-cluster, names this many, including those that tasks()
  /// counts. The value is 0 without such a setting. Only tally_of_voters sets the field.
  int listed = 0;

  /// Returns the number of tasks of the selected services, leaving out services whose number is unknown.
  int tasks() const { return static_cast<int>(weights.size()); }
  /// Returns the number of tasks plus the voters that are not among the user's services (`quorum.unseen`). If etcd's
  /// settings list three peers and the stack runs two of them, the result is 3.
  int members() const { return tasks() + quorum.unseen; }
  /// Returns true if no service is selected, or all selected ones have 0 replicas.
  bool empty() const { return quorum.services.empty(); }
  /// Returns true if there is, or may be, more than one server. If the settings list exactly one voter, the result is
  /// false however many tasks run.
  bool several() const { return !empty() && listed != 1 && (size_unknown || members() > 1 || listed > 1); }
};

/// Counts the services of the group for which `counts` returns true.
Tally tally_of(const std::vector<Member>& group, const std::function<bool(const Member&)>& counts);

/// Counts the services that vote, and also the voters that their settings name and the input lacks.
Tally tally_of_voters(const std::vector<Member>& group);

}  // namespace planner::systems
