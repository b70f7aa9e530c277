#pragma once
// Finds the services whose calls cross between nodes on an overlay network without encryption.
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/rules/facts.hpp"

namespace planner::rules {

/// Maps each unencrypted network to the indices of its services.
using NetworkUsers = std::map<std::string, std::vector<std::size_t>>;

NetworkUsers users_of_plain_networks(const stackfile::Stack& stack);

/// Returns the services of a network whose calls certainly may cross between two of the nodes.
std::vector<const model::Service*> exposed_among(const Facts& facts, const std::vector<std::size_t>& users,
                                                 const std::set<model::NodeIndex>& nodes,
                                                 stackfile::EligibleNodes& eligible);

/// Returns true if that holds for some network and any two nodes of the Swarm, and no tunnels connect them.
bool has_plain_traffic(const Facts& facts);

}  // namespace planner::rules
