#pragma once
// Finds services that are configured to connect to another service, but share no network with it. Docker resolves the
// name of a service only on the networks that the service joins. A NamedService is a Swarm service with its host name
// and the name of its stack, and `services` lists all that are analysed.
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns the variables and the command of a service, and the peers that it joins if it is a member of a cluster.
std::vector<Setting> settings_with_addresses(const model::Service& service);

/// Returns the hosts that a setting tells its program to connect to.
std::vector<std::string> connected_hosts(const Setting& setting);

struct UnreachedHost {
  /// The service `user` tries to connect to the service `used`. Both are indices into `services`.
  std::size_t user = 0, used = 0;
  /// The settings of `user` contain this host name.
  std::string host;
  /// The host name was found here, for example in "DB_HOST" or "its command".
  std::string setting;
  /// The host name resolves to `used` on this network.
  std::string network;
  /// If false, `user` may not connect at all. Either `host` may be no address ("redis:7" could be an image), or
  /// services with different images have the same variable and value, so it may be meant for another of them.
  bool certain = true;
};

/// Returns at most one entry for each pair of services. `networks` are the top-level network definitions of their
/// stack.
std::vector<UnreachedHost> find_unreached_hosts(std::span<const NamedService> services,
                                                std::span<const yaml::YamlField> networks);

}  // namespace planner::systems
