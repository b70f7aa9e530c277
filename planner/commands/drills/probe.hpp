#pragma once
// This file parses the option `rehearse --probe`, which names the HTTP request that tests whether the application is
// up. `stack`, which has the user's services as they are deployed, supplies the rest: whether the port is on the
// routing mesh, and the host name that a proxy expects.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/drills/application_rehearsal.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drills {

struct ProbeReading {
  /// A Probe has the host name, port, path and protocol of the request.
  std::optional<Probe> probe;
  /// `error` says why `probe` is nullopt.
  std::string error = {};
  /// `note` tells the user in a sentence which host name was assumed, if any.
  std::string note = {};
};

/// Accepts "80/health", "shop.example:80/health" or "https://shop.example/health". The port 443 implies HTTPS. Returns
/// an error if the text is malformed or the stack does not publish the port.
ProbeReading read_probe(std::string_view written, const stackfile::Stack& stack);

}  // namespace planner::drills
