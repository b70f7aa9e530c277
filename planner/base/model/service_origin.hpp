#pragma once
// Finds where the user has defined a service, so that advice can name the file and the key to edit. `cluster` is the
// model of the Swarm that was read from the user's files, and `service` is one of its services.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::model {

struct ServiceOrigin {
  /// The index into the cluster's list of input files (ComposeSource::files) gives the first compose or stack file that
  /// has the service. 0 means the main input instead: the TOML spec, or the dump of a running Swarm.
  int file = 0;
  /// The service has this key under `services`, without the stack's prefix: "web" for shop_web of --stack shop=FILE.
  std::string key;
};

ServiceOrigin origin_of(const Cluster& cluster, const Service& service);

}  // namespace planner::model
