#pragma once
// The constraints that place a service as the spec says, and the nodes that satisfy them.
#include <memory>
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"

namespace planner::stackfile {

/// Roles and architectures in the Swarm.
struct SwarmNodes {
  std::vector<model::Role> roles;  // of at least one node; sorted
  std::vector<std::string> archs;  // declared by at least one node, in the engine's spelling; sorted
  std::vector<std::string> levels;
  bool role_labels = true;  // nodes have the label role; else Swarm's own roles are all that services can ask for
  bool zone_label = true;   // some node has the label zone, or may have it
  mutable std::shared_ptr<EligibleNodes> eligible = {};  // made by the first call of eligible_pools
};

SwarmNodes swarm_nodes(const model::Topology& topology);

/// True for a constraint on managers, a node or a label. A service of a compose file with one is not held to workers.
bool names_nodes(const std::string& constraint);

/// True if it chooses by the name or the labels of a node, and not by its role or its platform.
bool picks_nodes(const model::Text& constraint);

/// True if the service is constrained to a zone, a region or the like, which usually has several nodes, and to nothing
/// narrower.
bool asks_only_for_places(const model::Service& service);

/// Returns constraints for the role, the user's own, then the architecture.
std::vector<model::Text> constraints_of(const model::Service& service, const SwarmNodes& nodes);

/// The active pools with a node that may run a service as the spec has it; sorted. Resources and ports do not count.
/// `nodes` must be those of `topology`.
std::vector<model::PoolIndex> eligible_pools(const model::Topology& topology, const model::Service& service,
                                             const SwarmNodes& nodes);

}  // namespace planner::stackfile
