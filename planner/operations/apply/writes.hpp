// Makes the specs that --apply sends for a node or a service. Each is the stored spec, with only what must differ.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/operations/apply/present.hpp"

namespace planner::apply {

/// What is empty stays as it is.
struct NodeChange {
  std::string availability = {}, role = {};
  model::Labels add = {};
  std::vector<std::string> remove = {};  // the keys of labels
};

/// Returns the labels of a node after the change, sorted.
model::Labels labels_after(model::Labels labels, const NodeChange& change);

/// Returns nullopt if the node has the change already.
std::optional<std::string> changed_node(const Present& present, const std::string& node_id, const NodeChange& change);

/// During a forced update, this label keeps the service's own update policy, so that it outlives an interruption. Its
/// value is the parallelism, the order and the failure action: "2 start-first rollback".
inline constexpr std::string_view kPolicyLabel = "swarmplan.policy";

/// Replaces all tasks of a service, one at a time, and pauses if one fails.
struct ForcedUpdate {
  std::string service;
  /// Of several replicas the old task stops first, because Swarm would count it when it places the new one.
  bool starts_first = false;
};

std::string forced_service(const live::RunningService& service, const ForcedUpdate& update);

/// Returns the number of forced updates that the service has had.
std::int64_t forced_updates_of(const live::RunningService& service);

/// Returns nullopt if the service has its own update policy.
std::optional<std::string> service_with_own_policy(const live::RunningService& service);

}  // namespace planner::apply
