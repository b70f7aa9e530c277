// Orders the services of one stack by `depends_on`, which Swarm itself ignores.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>

#include "planner/base/model/service.hpp"

namespace planner::deploy {

/// A service is sent only when the awaited jobs of all earlier stages have finished. If it is new, the other awaited
/// services get time to start, too. Those are the dependencies of services that Swarm does not restart for ever.
struct Stage {
  int number = 0;
  bool is_awaited = false;
  std::set<std::string> jobs = {};  // It waits for the jobs with these keys, also through other services.
};

/// Returns the stage of each of the services, which are those of one stack, by its key.
std::map<std::string, Stage> stages_of(std::span<const model::Service* const> services);

}  // namespace planner::deploy
