// Lists the replicated stores of a running Swarm, and their members.
#pragma once

#include <string>
#include <vector>

#include "planner/operations/apply/action_outlook.hpp"

namespace planner::apply {

/// A data quorum, tasks that seem to form one, or a service whose tasks must be unsealed.
struct Store {
  std::string id;
  std::vector<std::string> services = {};
  /// The list has the tasks that run, and the members that run directly on a node.
  std::vector<Member> members = {};
};

/// The result refers to `evaluation`.
std::vector<Store> find_stores(const Present& present, const Evaluation& evaluation);

}  // namespace planner::apply
