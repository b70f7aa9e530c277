#pragma once
// Says what the application needs of the local data of each service. The rules that stop a stack and the deploy ask
// this, so that they agree with the verdict on which services count.
#include <map>
#include <string>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::application {

struct DataNeed {
  /// The application needs the service, which keeps running.
  bool is_required = false;
  /// It is an agent, whose state is of no use once its node is lost.
  bool is_of_node = false;
  /// Its tasks are members of a data quorum, or their settings suggest so. Each is then meant to have its own copy.
  bool is_replicated = false;
};

/// The key is a name in Stack::services.
using DataNeeds = std::map<std::string, DataNeed>;

/// `application` must have been made of `cluster` and `stack`.
DataNeeds find_data_needs(const model::Cluster& cluster, const stackfile::Stack& stack, const Application& application);

}  // namespace planner::application
