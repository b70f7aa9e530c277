#pragma once
// Says which hosts a store uses. An env file or an anchor often gives it the variables of the application too, such as
// REDIS_HOST, which it does not read.
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {

using Variable = std::pair<std::string_view, std::string_view>;  // its name and its value

/// The variables that services with different images have, with the same value.
std::set<Variable> common_variables(std::span<const NamedService> services);

class StoreHosts {
 public:
  /// Keeps references to both.
  StoreHosts(std::span<const NamedService> services, const ServiceNames& names);

  /// As host_words_of. A variable that a service with another image has too, with the same value, counts only if it
  /// names a peer of the store, or a server of the system in which it elects its primary.
  std::vector<HostWord> of(const NamedService& store);

 private:
  const System* system_of(std::size_t service);

  std::span<const NamedService> services_;
  const ServiceNames& names_;
  std::set<Variable> shared_;
  std::map<std::size_t, const System*> systems_;  // by service; null if it is no server
};

}  // namespace planner::systems
