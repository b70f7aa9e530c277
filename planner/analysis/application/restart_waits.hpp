#pragma once
// What the settings of a service add to the time until its lost tasks work again.
#include <span>

#include "planner/base/model/engine_group.hpp"
#include "planner/base/model/service.hpp"

namespace planner::application {

/// All in seconds.
struct RestartWaits {
  double delay_s = 0;  // of its restart policy
  double stop_s = 0;   // at most, until a task on a drained node has stopped
  double check_s = 0;  // until its first health check; before that a task gets no request

  /// At most, after a loss that takes `dead_nodes` of the nodes that may run it, and has `drained` others.
  double after(int dead_nodes, bool drained) const;
};

RestartWaits restart_waits_of(const model::Service& service, std::span<const model::EngineGroup> engines);

/// True if a variable without a value gives one of them. Docker's default then stands in for it.
bool has_open_waits(const model::Service& service);

}  // namespace planner::application
