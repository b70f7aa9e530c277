#pragma once
// Services that lose something for good when their nodes are drained or stopped, in whatever order.
#include <string>
#include <vector>

#include "planner/analysis/capacity/capacity_model.hpp"

namespace planner::failure {

/// Names of services, as the spec has them.
struct StopRisks {
  std::vector<std::string> not_replaced;  // their restart condition is none
  std::vector<std::string> data_left;     // they may move to another node, and their data does not
};

/// `model` must belong to `stack`.
StopRisks stop_risks(const stackfile::Stack& stack, const capacity::CapacityModel& model);

}  // namespace planner::failure
