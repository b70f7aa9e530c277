#pragma once
// Finds the services that a service has the address of, and cannot reach: Docker resolves the name of a service only on
// the networks that it joins.
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

struct UnreachedHost {
  std::size_t user = 0, used = 0;  // indices of the services
  std::string host;                // as the user has it
  std::string setting;             // that has the address: "DB_HOST", "its command"
  std::string network;             // one on which `used` has that name
  bool certain = true;             // false: it may not be an address, or may be meant for a service with another image
};

/// `networks` are the definitions of their stack. Returns at most one entry for each pair of services.
std::vector<UnreachedHost> find_unreached_hosts(std::span<const NamedService> services,
                                                std::span<const yaml::YamlField> networks);

}  // namespace planner::systems
