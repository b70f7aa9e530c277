#pragma once
// Finds the host names that lead a service to services of several stacks. On each of its networks, a service also has
// its name without the stack's prefix, so two stacks that share a network share their short names too.
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::systems {

struct AmbiguousHost {
  const model::Service* user = nullptr;
  /// The settings of `user` contain this name, without "tasks." in front of it.
  std::string host = {};
  /// The name was found here, for example in "DB_HOST" or "its command".
  std::string setting = {};
  /// This service of the user's stack has the name. It is null if none has.
  const model::Service* own = nullptr;
  /// These services of other stacks have the name on a network of `user`. The first one has it on `network`.
  std::vector<const model::Service*> others = {};
  std::string network = {};
};

/// `services` are those of all stacks, in which one network has one name. The result has one entry for each user and
/// host.
std::vector<AmbiguousHost> find_ambiguous_hosts(std::span<const model::Service> services);

}  // namespace planner::systems
