#pragma once
// Writes the settings of a running service for an imported spec, and names those that stay out of it.
#include <string>
#include <vector>

#include "planner/input/live/spec_nodes.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

struct ImportedSettings {
  /// These decide how the service is reached, and how soon a new task serves. None of them holds a password.
  Entries entries;
  std::vector<std::string> left_out;  // as in Difference
};

/// The image, the number of tasks, the placement and the reservations are in neither list: the caller writes them.
ImportedSettings imported_settings(const RunningService& service);

}  // namespace planner::live
