#pragma once
// Follows a request from a load balancer of a Swarm to a task. It arrives through a port of the routing mesh, which is
// open on every node, or through a port in host mode, which is open only where a task runs.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::application {

inline constexpr const char* kUnansweredRule = "loadbalancer-unanswered";

struct BalancerReach {
  /// Only these load balancers can answer; a node may be listed twice. Without a value, all of them count.
  std::optional<std::vector<stackfile::NodeRange>> answering = {};
  /// No load balancer answers. All of them still count, because the hazards stop the services instead.
  bool none_answers = false;
  /// Each service has one if clients ask for its port, and no load balancer certainly has that open.
  std::vector<model::Hazard> hazards = {};
  /// Requests to the load balancers of the Swarm pass the routing mesh.
  bool in_mesh = false;
  /// Returns true if the node counts, or without `node` the machines of an autoscaled pool.
  bool counts(model::PoolIndex pool, std::optional<model::NodeIndex> node) const;
  /// Returns true unless a request to this load balancer is refused. It may also be one of an edge.
  bool answers(const model::Topology& topology, model::PoolIndex pool, std::optional<model::NodeIndex> node) const;
};

/// The load balancers of edges and of decentralized plans run HAProxy, and with `own_balancer` the owner's proxy. All
/// of those count. `cluster.roles` must be known.
BalancerReach find_balancer_reach(const model::Cluster& cluster, const stackfile::Stack& stack);

/// This form is for callers that have no stack. It makes one only if a port in host mode calls for it.
BalancerReach find_balancer_reach(const model::Cluster& cluster);

}  // namespace planner::application
