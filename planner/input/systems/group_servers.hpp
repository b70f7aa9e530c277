#pragma once
// Works out which services that run the same clustered product, such as etcd or MongoDB, form one cluster. A stack may
// contain several clusters of one product, so the services are grouped by their peer addresses, cluster names and
// service names.
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/known_systems.hpp"

namespace planner::systems {

/// Wraps a Swarm service with its host name, its stack and other details that are needed to recognise clusters.
struct NamedService {
  const model::Service* service = nullptr;
  /// The container's host name is in lower case, and may be a template such as "etcd-{{.task.slot}}".
  std::string hostname = {};
  /// The service belongs to this stack, where it also resolves without the prefix "STACK_". The name may be empty.
  std::string stack = {};
  std::vector<model::Pair> container_labels = {};
  bool on_host_network = false;
  /// The service has an env_file whose variables swarmplan has not read.
  bool has_unread_variables = false;
};

/// A Member is one server: a service that runs the clustered product. `config` has the cluster settings that were read
/// from its command and environment, such as its peers and its votes.
struct Member {
  const NamedService* named = nullptr;
  MemberConfig config = {};
};

/// Splits `servers`, which all run the same product, into clusters. Each server is in exactly one cluster, and the
/// order is kept. `all` has every service of the input, because a client's connection string or a setup script may list
/// the members. Set `by_name` for a product whose servers find each other by a cluster name alone. The same configured
/// name is then enough to join servers of one stack.
std::vector<std::vector<Member>> group_servers(std::vector<Member> servers, std::span<const NamedService> all,
                                               bool by_name);

/// Returns the name of the service without the prefix "STACK_", in lower case.
std::string short_name(const NamedService& named);

/// Returns a service name without its number, letter or role: "etcd" for etcd1, etcd-b and etcd_primary.
std::string stem_of(std::string_view name);

}  // namespace planner::systems
