#pragma once
// Asks a Swarm what runs in it. Changes nothing.
#include <string>

#include "cli/docker/engine.hpp"
#include "planner/output/report/json/snapshot_json.hpp"

namespace cli {

/// The client's current context, unless `context` names another. Throws Error with exit code 3 if there is no Docker,
/// no permission, no manager, or no answer in time.
planner::report::Snapshot ask_swarm(const std::string& context, bool environment, bool in_memory = false);

}  // namespace cli
