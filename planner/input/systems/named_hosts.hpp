#pragma once
// Finds the services that the variables and the command of a service name as hosts.
#include <cstddef>
#include <set>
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

  /// Indices of the services. `host` is in lower case, and may be "tasks.db", "db.backend" or "STACK_db". A service
  /// of another stack counts only if it has that name on a network that `stack` joins.
  std::span<const std::size_t> resolve(std::string host, const std::string& stack) const;

  /// The same for exactly this name, on whichever network.
  std::span<const std::size_t> named(const std::string& name, const std::string& stack) const;

 private:
  using Networks = std::set<std::string>;  // empty: the input does not show them

  /// The services of one stack that have one name.
  struct Bearers {
    std::vector<std::size_t> services;
    Networks networks;  // on which they have it
  };

  std::span<const std::size_t> find(const std::string& name, const std::string& stack, const Networks& joined) const;

  std::unordered_map<std::string, std::unordered_map<std::string, Bearers>> names_;  // then by stack
  std::unordered_map<std::string, Networks> joined_;                                 // by stack
};

/// A word of the settings that may be the name of a host.
struct HostWord {
  std::string name;
  bool certain = false;  // false: a database or a subcommand may have this name too, so it counts only for a store
};

std::vector<HostWord> host_words_of(const ProgramSettings& settings);

}  // namespace planner::systems
