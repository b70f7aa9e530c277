#pragma once
// Finds the "residents" that a diagram marks on a node or on a place (a region, zone or rack). A resident is either a
// service that is pinned there or a member of a data quorum, which is a replicated store such as etcd. The Topology
// lists the cluster's places and nodes; PlaceIndex and NodeIndex refer to those lists.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"

namespace planner::diagram {

struct Resident {
  /// The mark shows this name of the quorum or the service.
  std::string name;
  /// The flag is true for members of a data quorum, and false for a pinned service.
  bool member = false;
  model::PlaceIndex place{};
  /// The node is nullopt if the resident may be anywhere in `place`, or runs outside the Swarm.
  std::optional<model::NodeIndex> node;
  /// This many members or tasks run here. The value 0 means that Swarm may put one here.
  int count = 1;
};

/// Returns all residents, sorted by place. `application` lists the services and quorums with the machines on which they
/// can run, and must have been built for `topology`. A service that may run anywhere is left out.
std::vector<Resident> residents_of(const model::Topology& topology, const application::Application& application);

/// Returns the text of the mark: "etcd", "etcd ×2" or "etcd (maybe)" for a count of 1, 2 or 0.
std::string resident_words(const Resident& resident);

}  // namespace planner::diagram
