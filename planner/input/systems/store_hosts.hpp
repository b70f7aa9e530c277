#pragma once
// Finds the hosts that a store (a database, a cache or a queue) really connects to. An env file or a YAML anchor often
// gives a store the application's variables too, such as REDIS_HOST. The store does not read those variables, so they
// must not count as its dependencies. A NamedService is a Swarm service with its host name and the name of its stack,
// and `services` lists all that are analysed.
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {

/// The pair holds the name and the value of an environment variable.
using Variable = std::pair<std::string_view, std::string_view>;

/// Returns the variables that are set to the same value in services with different images.
std::set<Variable> common_variables(std::span<const NamedService> services);

class StoreHosts {
 public:
  /// `names` resolves host names to `services`. Both must outlive this object.
  StoreHosts(std::span<const NamedService> services, const ServiceNames& names);

  /// Returns the possible host names in the command and the variables of the store. If HostWord::certain is false, the
  /// word may also be a database name or a subcommand. The common_variables are taken to be the application's. They are
  /// skipped unless they name another member of the store's cluster, or a server through which the store elects its
  /// primary, as Patroni does through etcd.
  std::vector<HostWord> of(const NamedService& store) const;

 private:
  std::span<const NamedService> services_;
  const ServiceNames& names_;
  /// The set is the result of common_variables.
  std::set<Variable> shared_;
};

}  // namespace planner::systems
