#pragma once
// Finds where the user has defined a service, so that advice can name the file and the key to edit. `cluster` is the
// model of the Swarm that was read from the user's files, and `service` is one of its services.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::model {

struct ServiceOrigin {
  /// This is the first compose or stack file that defines the service, as an index into the cluster's input files
  /// (ComposeSource::files). 0 means the main input: the user's TOML description of the Swarm, or Docker's output about
  /// a running Swarm.
  int file = 0;
  /// The service has this key under `services`, without the stack's prefix: "web" for shop_web of --stack shop=FILE.
  std::string key;
};

ServiceOrigin origin_of(const Cluster& cluster, const Service& service);

/// Returns the name of the stack that the names of all services leave out: "shop" if shop_web is called web. It is
/// empty if the services have their names in the Swarm.
std::string implied_stack(const Cluster& cluster);

/// Returns the name that `docker service ls` shows for the service that reports call `name`.
std::string name_in_swarm(const Cluster& cluster, const std::string& name);

/// Returns the stack with this prefix or name, or null if the input has no files or tables for it.
const StackSource* find_stack(const Cluster& cluster, std::string_view name);

/// Returns the roles of the nodes that run a service if neither its table nor its compose file chooses any.
std::vector<Role> default_roles(const Cluster& cluster, const StackSource* stack);

/// Returns the paths by which the files of the stack were read.
std::vector<std::string> files_of(const Cluster& cluster, const StackSource& stack);

}  // namespace planner::model
