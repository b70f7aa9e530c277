#pragma once
// The constraints that place a service as the spec says, and the nodes that satisfy them.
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
};

SwarmNodes swarm_nodes(const model::Topology& topology);

/// Returns constraints for the role, the user's own, then the architecture.
std::vector<model::Text> constraints_of(const model::Service& service, const SwarmNodes& nodes);

/// Can a task of the service run on some node of the pool? Checks role, availability, architecture and the user's
/// constraints, but not resources and ports. Attributes that the spec cannot know (node.id, engine.labels …) count as
/// satisfied.
bool is_eligible(const model::Topology& topology, model::PoolIndex pool, const model::Service& service,
                 const SwarmNodes& nodes);

}  // namespace planner::stackfile
