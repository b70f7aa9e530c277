#pragma once
// Finds an order in which all nodes can be rebooted, in batches.
#include <string>
#include <vector>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/analysis/failure/service_needs.hpp"

namespace planner::failure {

struct RebootBatch {
  std::vector<model::NodeIndex> nodes;  // one manager, or others of one zone
  bool quorum = true;                   // the quorum is kept meanwhile
  bool services = true;                 // the needs of services and clients are met meanwhile
  bool goals = true;                    // every goal that is met now stays met meanwhile
  NeedsBroken needs = {};               // what makes `services` false; the batch is then one node
};

struct RebootOrder {
  std::vector<RebootBatch> batches;
  // Services to update after each batch. No task moves back by itself, so all of them may end up in a later batch.
  std::vector<ForceUpdate> spread_again;
};

/// `needs` must start with nothing stopped and belong to `stack`. Without it only the managers are judged.
/// `leader`: the node that is to be the last manager; may be empty.
RebootOrder reboot_order(const model::Cluster& cluster, const stackfile::Stack& stack, ServiceNeeds* needs,
                         std::string_view leader = {});

}  // namespace planner::failure
