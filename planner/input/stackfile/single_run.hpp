#pragma once
// Gives a service that runs once the settings with which Swarm runs it only once.
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Sets the label and the restart policy, and the mode if the Swarm has several `managers`. It leaves any other service
/// as it is. Returns a sentence for each setting of the user that it has replaced.
std::vector<std::string> settle_single_run(model::Service& service, std::size_t managers);

}  // namespace planner::stackfile
