#pragma once
// Counts the members that data quorums lose while a migration stops tasks, one node after another.
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::migration {

class QuorumMembers {
 public:
  QuorumMembers(const model::Cluster& cluster, const stackfile::Stack& stack);

  const application::Application& application() const { return application_; }

  /// The quorums that are lost if the tasks of these services stop on this node, each as a clause with its numbers.
  /// Members that stopped earlier stay lost unless Swarm can restart them with their data: a task on a new node is not
  /// a member until someone adds it.
  std::vector<std::string> lost(model::NodeIndex node, const std::vector<std::string>& services) const;
  void stop(model::NodeIndex node, const std::vector<std::string>& services);

 private:
  application::Application application_;
  std::vector<std::vector<std::string>> quorums_;  // the services of each, as deployed
  std::vector<std::size_t> parts_;                 // by quorum
  std::vector<application::SpotRuns> gone_;        // by quorum
};

}  // namespace planner::migration
