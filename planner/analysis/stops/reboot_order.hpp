#pragma once
// Finds an order in which all nodes can be rebooted, in batches.
#include <string>
#include <vector>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/analysis/stops/stop_check.hpp"

namespace planner::stops {

struct RebootBatch {
  std::vector<model::NodeIndex> nodes;  // one manager, or others of one zone
  bool quorum = true;                   // the quorum is kept meanwhile
  bool services = true;                 // the application is spared meanwhile; otherwise the batch is one node
  bool goals = true;                    // every goal that is met now stays met meanwhile
  Outlook outlook = {};
};

struct RebootOrder {
  std::vector<RebootBatch> batches;
  // Services to update after each batch. No task moves back by itself, so all of them may end up in a later batch.
  std::vector<failure::ForceUpdate> spread_again;
};

/// `check` must start with nothing stopped. `leader` is the node that is to be the last manager, and may be empty.
RebootOrder reboot_order(StopCheck& check, std::string_view leader = {});

}  // namespace planner::stops
