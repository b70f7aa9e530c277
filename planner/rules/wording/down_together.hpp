#pragma once
// Detects that all nodes, or all workers, of a running Swarm have gone down together. Such an outage probably has a
// single cause, such as a blocked port 2377, so the user gets one explanation for it.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/live/swarm.hpp"

namespace planner::rules {

struct DownTogether {
  bool with_managers = false;  // If true, no node is Ready. If false, no worker is.
  std::string cause;           // These sentences name the nodes and the likely cause. The last full stop is left out.
  std::string fix;             // These sentences say what to do. The last full stop is left out.
  /// `steps` lists the steps of `fix` without its last resort, a new Swarm. Each starts in lower case and has no full
  /// stop.
  std::vector<std::string> steps;
};

/// Looks for such an outage in `dump`, the captured output of Docker commands. Returns nullopt if there is none, or if
/// the managers have no quorum, which must be fixed first.
std::optional<DownTogether> down_together(const live::Swarm& dump);

/// Other lint findings that result from the outage give this text as their fix.
inline constexpr std::string_view kNodesFirst = "first bring back the nodes that are down, as all-nodes-down says";

}  // namespace planner::rules
