// Says where a service keeps its data. A JSON report stores these values, and a deploy takes them from the Swarm.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "planner/input/stackfile/kept_data.hpp"

namespace planner::left_data {

struct StoredMount {
  /// The source is mounted at this path in the container.
  std::string target;
  /// Says from where the data is accessible: "all" nodes, one "region", "zone" or "node", or "unknown". The value is
  /// "none" if the service keeps no data in the mount.
  std::string reach;
  /// The source has the volume name, the path or NFS export, and the driver.
  stackfile::MountSource source;

  /// Returns true if the mount has data that not all nodes reach.
  bool is_local() const { return reach != "none" && reach != "all"; }
};

/// Describes where one service keeps its data, as an entry of `stored_data` in the JSON does.
struct StoredData {
  std::vector<StoredMount> mounts;
  /// The service has these placement constraints.
  std::vector<std::string> constraints;
  std::string data_folder;      // The program writes to this container path, which is empty if it is unknown.
  std::set<std::string> nodes;  // These nodes may run the service. The set is empty if they are unknown.
  /// If the data is accessible from only one zone or region, the set has the zones or regions that `nodes` are in.
  std::set<std::string> places;
  bool on_each_node = false;  // The service runs on each of `nodes`, so Swarm has no choice.
  bool disposable = false;    // The user has declared that the data may be lost.
  int postgres_major = 0;     // The value is 0 if it is unknown.
};

/// Returns all but the nodes, which the caller knows from a layout or from a running Swarm.
StoredData stored_data_of(const model::Service& service, const stackfile::DataPlaces& places);

bool has_local_data(const StoredData& data);

}  // namespace planner::left_data
