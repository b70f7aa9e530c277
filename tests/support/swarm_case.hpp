#pragma once
// Small Swarms for testing the scheduler.
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "planner/analysis/placement/orchestrator.hpp"

namespace planner::placement {

/// A ready and active worker; `labels` must be sorted by key.
Node worker(const std::string& name, model::Labels labels);

/// A drained node.
Node drained(const std::string& name, model::Labels labels);

/// `count` workers in each zone, with the label zone; named a1, a2, b1 …
std::vector<Node> workers_in(const std::vector<std::string>& zones, int count);

/// A spread over zone, named api.
Service spread_service(int replicas);

/// The first service of a layout, and the only one of most.
inline constexpr ServiceIndex api{0};

/// The node with that name.
NodeIndex node_named(const Layout& layout, const std::string& name);

/// Wanted tasks of the first service on each node; tasks of a service in each zone, by label.
std::vector<int> on_nodes(const State& state);
std::map<std::string, int> in_zones(const State& state, ServiceIndex service = api);

/// Checks that every running task of the service passes all filters, and that no resource is used twice.
void check_invariants(const State& state);

/// The results of `run` for the seeds 1 to `seeds`, with their frequency.
std::map<std::map<std::string, int>, int> splits_over(const Layout& layout, int seeds,
                                                      const std::function<void(State&)>& run);

}  // namespace planner::placement
