#pragma once
// The nodes that run services without a stated placement, for rules on the data that these need.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::rules {

struct TaskNodes {
  model::Role role = model::Role::worker;  // workers; managers if there are none; service hosts in a decentralized plan
  int count = 0;
  std::vector<std::string> regions;  // ids of regions with such nodes, without edges, in the order of the topology
};

TaskNodes task_nodes(const model::Cluster& cluster);

}  // namespace planner::rules
