#pragma once
// Finds host names in the environment and the command of a service, and resolves them to other services. swarmplan
// infers from this which services depend on each other, and which servers form a cluster. A NamedService is a Swarm
// service with its host name and the name of its stack, and `services` lists all that are analysed.
#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Indexes the services by the names under which tasks reach them: service names, network aliases and host names.
class ServiceNames {
 public:
  explicit ServiceNames(std::span<const NamedService> services);

  /// Returns the services that `host` means for a task of `stack`, as indices into the constructor's list. `host` is in
  /// lower case, and may be "tasks.db", "db.backend" or "STACK_db". If `stack` has no service of that name, the result
  /// comes from another stack, provided that exactly one has the name on a network that `stack` joins.
  std::span<const std::size_t> resolve(std::string host, const std::string& stack) const;

  /// Works like resolve, but matches only the exact name, and ignores networks.
  std::span<const std::size_t> named(const std::string& name, const std::string& stack) const;

 private:
  /// The set is empty if the input does not show the networks.
  using Networks = std::set<std::string>;

  /// Lists the services of one stack that share a name.
  struct NameOwners {
    std::vector<std::size_t> services;
    /// The services have the name on these networks.
    Networks networks;
  };

  std::span<const std::size_t> find(const std::string& name, const std::string& stack, const Networks& joined) const;

  /// The outer key is the name, and the inner key is the stack.
  std::unordered_map<std::string, std::unordered_map<std::string, NameOwners>> names_;
  /// Maps each stack to the networks that its services join.
  std::unordered_map<std::string, Networks> joined_;
};

/// Holds a word from a command or a variable that may be a host name.
struct HostWord {
  std::string name;
  /// If true, the word counts as a host whichever service it resolves to, like "db" in "db:5432" or DB_HOST=db. If
  /// false, it may also be a subcommand or a database name, like "shop" in POSTGRES_DB=shop. It then counts as a host
  /// only if it resolves to a database, a cache or a queue.
  bool certain = false;
  /// It is the host of a URL, or the name of its setting ends with "host". Any other word could be a password.
  bool is_address = false;
};

/// Returns the possible host names in `settings`, the flags, variables and command of one service, without public DNS
/// names.
std::vector<HostWord> host_words_of(const ProgramSettings& settings);

}  // namespace planner::systems
