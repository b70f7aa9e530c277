// Names the paths that the nodes need, with the commands that put them there. Swarm creates no source of a bind mount,
// and the API of a manager does not show the files of a node.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {

enum class LocalPath : std::uint8_t { absent, file, folder };

/// Describes the machine that runs the deploy.
struct LocalMachine {
  std::function<LocalPath(const std::string&)> look_at;
  /// Its tar adds files named ._NAME, unless it is told not to.
  bool is_mac = false;
};

/// Returns nothing if no service of the stack binds a path that a node may lack.
std::string needed_paths(const StackChanges& stack, const Request& request, const Swarm& swarm,
                         const LocalMachine& here);

}  // namespace planner::deploy
