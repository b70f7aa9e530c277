#pragma once
// This file generates ("draws") small random clusters with services, and computes by brute force what stops when hosts
// fail. Each cluster has one data quorum: a group of replicating members, such as etcd, that needs a majority. Tests
// compare swarmplan's analysis with these results, so the brute force shares no code with the analysis.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

struct DrawnHost {
  std::string name, region, zone;  // The zone includes its region, as in "east.z0".
  bool manager = false, drained = false;
  int tag = 0;  // The node label `tag` has this value.
};

struct DrawnService {
  std::string name;
  int replicas = 1;      // Zero means a global service.
  int max_per_node = 0;  // Zero means no limit.
  int tag = -1;          // A constraint requires this value of the label `tag`, unless it is -1.
  std::string zone;      // A constraint requires this zone, unless it is empty.
  /// The flags say whether the service publishes a port in host mode, whether it mounts a local volume, and whether its
  /// tasks are members of the data quorum.
  bool host_port = false, volume = false, votes = false;
};

using HostNames = std::set<std::string>;

struct DrawnApplication {
  std::vector<DrawnHost> hosts;
  std::vector<DrawnService> services;
  /// The list names the host of each quorum member that is not a Swarm task.
  std::vector<std::string> outside;
  /// Maps the id of each failure domain (a region, zone or power feed) to its hosts.
  std::map<std::string, HostNames> domains;
  /// Maps the id of each failure domain to "region", "zone" or, for a power feed, "domain".
  std::map<std::string, std::string> levels;
  /// This TOML text describes the cluster to swarmplan. It calls the data quorum q.
  std::string spec;
};

DrawnApplication draw_application(std::uint64_t seed);

/// Loads the TOML text `spec` as the commands do, including the labels of its services. An error fails the test.
model::Cluster open_application(const std::string& spec);

/// Returns every placement of the service's tasks that obeys its constraints and its limit per node. A placement lists
/// the host of each task that is not pending.
std::vector<std::vector<std::string>> all_placements(const DrawnApplication& drawn, const DrawnService& service);

/// Counts the members of the data quorum before and after a failure.
struct QuorumByForce {
  int members = 0;
  /// The counts give the surviving members with the worst and with the best placement.
  int least_left = 0, most_left = 0;

  bool may_stop() const { return least_left <= members / 2; }
};

/// Tries every placement to count the quorum members that survive the failure of the hosts `lost`.
QuorumByForce quorum_by_force(const DrawnApplication& drawn, const HostNames& lost);

/// Returns true if, with some placement, the failure of `lost` leaves no task and none can restart elsewhere with its
/// data. A global service needs all its tasks if it is the only service outside the quorum that has a volume.
bool service_may_stop(const DrawnApplication& drawn, const DrawnService& service, const HostNames& lost);

/// Returns true if the managers have no majority without the hosts `lost`.
bool managers_stop(const DrawnApplication& drawn, const HostNames& lost);

}  // namespace planner::test
