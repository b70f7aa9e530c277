#pragma once
// Finds the nodes that are down and the services that are failing while `swarmplan snapshot` records a running Swarm.
// The snapshot then also fetches their ended tasks, which show why a service does not start and where it ran before.
#include <span>
#include <string>
#include <vector>

namespace planner::live {

/// Holds sorted Docker ids. Both lists are empty for a healthy Swarm.
struct Trouble {
  std::vector<std::string> nodes;     // These nodes are down or disconnected.
  std::vector<std::string> services;  // These services have a task that should run but does not.
};

/// `answers` holds the JSON that `docker inspect` printed for the nodes, and for the tasks that are meant to run. The
/// result is empty if any of the JSON is invalid.
Trouble trouble_in(std::span<const std::string> answers);

}  // namespace planner::live
