#pragma once
// This file generates random applications that are "busy": they combine the features that make failures hard to
// analyse, namely links between regions, autoscaled pools, reservations, spread preferences, restart policies and every
// kind of mount. The generator records which nodes can reach each service's data, so tests can check the analysis
// against facts that do not come from it.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace planner::test {

/// Says where a service's data is available. The service stores `nothing`, or uses shared storage (`everywhere`), an
/// NFS export of one node (`on_server`), a cloud disk (`in_zone`), a local disk (`on_node`) or an unknown volume driver
/// (`somewhere`).
enum class DataLocation { nothing, everywhere, on_server, in_zone, on_node, somewhere };

struct BusyService {
  DataLocation data = DataLocation::nothing;
  std::string server;  // This node is the NFS server if `data` is DataLocation::on_server.
};

struct BusyApplication {
  /// `spec` is the text of cluster.toml, which describes the nodes. `stack` is the text of stack.yml.
  std::string spec, stack;
  /// This copy of `spec` lacks the node `leaving`.
  std::string smaller;
  /// Tests of a migration remove this worker. The name is empty if there are fewer than two named workers.
  std::string leaving;
  /// The list has all host names. The nodes of autoscaled pools have none.
  std::vector<std::string> hosts;
  /// Maps the id of each zone and region to "zone" or "region".
  std::map<std::string, std::string> domains;
  std::map<std::string, BusyService> services;
  bool pools = false;  // Some zone has an autoscaled pool of workers.
  bool goal = false;   // The spec requires that the application survives the loss of any one zone.
};

BusyApplication draw_busy_application(std::uint64_t seed);

}  // namespace planner::test
