#pragma once
// Finds the services that the variables and the command of a service name as hosts.
#include <cstddef>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// The names under which the tasks of a stack reach each service: its own, its aliases and its host name.
class ServiceNames {
 public:
  explicit ServiceNames(std::span<const NamedService> services);

  /// Indices of the services. `host` is in lower case, and may be "tasks.db", "db.backend" or "STACK_db".
  std::span<const std::size_t> resolve(std::string host, const std::string& stack) const;

  /// The same for exactly this name.
  std::span<const std::size_t> named(const std::string& name, const std::string& stack) const;

 private:
  std::unordered_map<std::string, std::unordered_map<std::string, std::vector<std::size_t>>> names_;  // then by stack
};

/// A word of the settings that may be the name of a host.
struct HostWord {
  std::string name;
  bool certain = false;  // false: a database or a subcommand may have this name too, so it counts only for a store
};

std::vector<HostWord> host_words_of(const ProgramSettings& settings);

}  // namespace planner::systems
