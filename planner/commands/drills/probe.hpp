#pragma once
// Reads --probe, and completes it from the stack: the kind of the port, and the host name that a proxy expects.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/drills/application_rehearsal.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drills {

struct ProbeReading {
  std::optional<Probe> probe;
  std::string error = {};  // why there is none
  std::string note = {};   // a sentence on what was assumed
};

/// "80/health", "shop.example:80/health" or "https://shop.example/health". The port 443 means HTTPS.
ProbeReading read_probe(std::string_view written, const stackfile::Stack& stack);

}  // namespace planner::drills
