#pragma once
// The input of `docker stack deploy`: services with their placement, and the objects that they use.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::stackfile {

/// Ports of a service that is split into zones: Swarm gives an ingress port to one service only.
struct UnpublishedPorts {
  std::string service;
  std::vector<std::string> ports;  // "443/tcp"
  text::SourceRange where;         // of the service
};

struct Stack {
  std::string name;                    // empty for a running Swarm, whose services may be of several stacks
  std::vector<model::Service> services;  // in declaration order, with their placement; split into zones
  std::vector<std::string> networks, volumes, secrets, configs;  // used by the services or defined; sorted
  model::ComposeObjects definitions;                             // of some of them
  std::optional<int> mtu;                                        // of the underlay, for every overlay network
  std::vector<UnpublishedPorts> unpublished;
  yaml::YamlValue tree;            // all of it as `docker stack deploy` reads it; null in a decentralized layout
  std::vector<std::string> notes;  // where the stack may surprise the spec's author; whole sentences
  std::vector<std::string> shared;  // as Cluster::shared
};

/// The name under which a service is deployed: "shop_api". Services of a running Swarm have theirs already.
inline std::string deployed_name(const std::string& stack, const std::string& service) {
  return stack.empty() ? service : stack + "_" + service;
}

/// A centralized layout gets constraints, preferences and services split into zones. A decentralized one runs one
/// container of each service on each host, without any of them.
Stack make_stack(const model::Cluster& cluster);

/// The same without Stack::tree, which takes most of the time and which only rules and emitters read.
Stack stack_to_judge(const model::Cluster& cluster);

/// The spec's own MTU, else the lowest of its links, less what WireGuard takes where tunnels are planned; nullopt if
/// the overlay networks can keep their default.
std::optional<int> underlay_mtu(const model::Cluster& cluster);

/// The service of the cluster that a service of its stack comes from.
const model::Service& declared_service(const model::Cluster& cluster, const model::Service& of_stack);

/// True if the service publishes a port through the routing mesh.
bool is_on_mesh(const model::Service& service);

/// Gives a service of Appwrite, or the executor of its functions, the variables for [storage] and [database]. Leaves
/// other services as they are. Never writes keys and passwords: they stay variables of the deploy. Keeps what the service
/// sets itself, and returns a note on it.
std::vector<std::string> add_appwrite_environment(const model::Cluster& cluster, model::Service& service);

/// What `docker stack deploy` reads, as a tree of YAML.
/// Returns the whole content of stack.yml. Each value has the position of the compose file's value that it comes from,
/// else that of its service in the spec.
yaml::YamlValue stack_tree(const Stack& stack, const model::Cluster& cluster);

}  // namespace planner::stackfile
