#pragma once
// What the settings of some servers of one cluster say together.
#include <functional>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

struct Tally {
  model::DataQuorum quorum;  // with the services that count, and the assumption and the doubt of any server
  std::vector<int> weights;  // of each task whose number is known
  bool open = false;         // the number of tasks depends on the nodes or on a variable
  int stopped = 0;           // services with no replicas
  int listed = 0;            // as in MemberConfig; only of the voters

  int tasks() const { return static_cast<int>(weights.size()); }
  int members() const { return tasks() + quorum.unseen; }
  bool empty() const { return quorum.services.empty(); }
  bool several() const { return !empty() && listed != 1 && (open || members() > 1 || listed > 1); }
};

/// Of the servers for which `counts` is true.
Tally tally_of(const std::vector<Member>& group, const std::function<bool(const Member&)>& counts);

/// Of the servers that vote, with those that their settings name and the input lacks.
Tally tally_of_voters(const std::vector<Member>& group);

}  // namespace planner::systems
