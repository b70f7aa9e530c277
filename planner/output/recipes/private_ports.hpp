#pragma once
// Keeps a port such as 127.0.0.1:5432:5432 out of the recipe for a store. The plan of a compose file never publishes
// it. But the steps that move the data deploy the recipe as it is written, and Docker would open the port on every
// node.
#include <string>

#include "planner/output/recipes/old_service.hpp"

namespace planner::recipes {

/// Takes the ports that are published on a loopback address. Returns a sentence for the user, or an empty string if
/// there is no such port.
std::string take_private_ports(OldService& old);

}  // namespace planner::recipes
