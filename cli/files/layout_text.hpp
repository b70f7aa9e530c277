// Reads a layout from a file, or from the running Swarm.
#pragma once

#include <string>

#include "cli/arguments/arguments.hpp"
#include "cli/console/streams.hpp"

namespace cli {

/// A spec, or a dump of a running Swarm.
struct LayoutText {
  std::string name;  // for messages
  std::string text;
};

/// Reads the file `spec`, and further parts of a dump, or asks the Swarm if `swarm.live`.
LayoutText read_layout(const std::string& spec, const LiveArguments& swarm, Streams& streams);

}  // namespace cli
