#pragma once
// Asks a Swarm what runs in it. Changes nothing.
#include <string>

#include "cli/arguments.hpp"
#include "cli/console/streams.hpp"
#include "cli/docker/engine.hpp"
#include "planner/output/report/json/snapshot_json.hpp"

namespace cli {

/// The client's current context, unless `context` names another. Throws Error with exit code 3 if there is no Docker,
/// no permission, no manager, or no answer in time.
planner::report::Snapshot ask_swarm(const std::string& context, bool environment, bool options = false,
                                    bool in_memory = false);

/// A spec, or a dump of a running Swarm.
struct LayoutText {
  std::string name;  // for messages
  std::string text;
};

/// Reads the file `spec`, and further parts of a dump, or asks the Swarm if `swarm.live`.
LayoutText read_layout(const std::string& spec, const LiveArguments& swarm, Streams& streams);

}  // namespace cli
