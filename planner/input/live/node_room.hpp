#pragma once
// Asks the scheduler's filters about the nodes and services of a running Swarm.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "planner/base/docker/node_filters.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// What one task takes from its node, or what several tasks hold together.
struct Share {
  std::int64_t nano_cpus = 0, memory = 0;
  std::map<std::string, std::int64_t> generic = {};
  std::vector<docker::HostPort> ports = {};

  void add(const Share& other, std::int64_t times = 1);
};

Share share_of(const model::Service& service);

/// What the filters ask of a node for each task of a service.
struct TaskNeeds {
  Share share;
  std::vector<docker::Constraint> constraints;
  std::vector<docker::Platform> platforms;
  std::vector<docker::Plugin> plugins;
  std::int64_t max_per_node = 0;
};

/// It has the drivers of volumes and logs only if the spec was parsed. Those of networks are for the caller to add.
TaskNeeds needs_of(const ServiceSpec& service);

/// `held` is what the tasks of the node hold, and `own_tasks` of them belong to the service.
docker::Room room_on(const Node& node, const TaskNeeds& needs, const Share& held = {}, std::int64_t own_tasks = 0);

/// Returns true if Swarm may place a task on the node, were it empty.
bool may_run(const ServiceSpec& service, const Node& node);

/// Returns the nodes that meet the constraints of the service, whether or not they take tasks now. Swarm keeps a task
/// on these nodes only.
Nodes fitting_nodes(const Swarm& swarm, const model::Service& service);

/// Returns those of the nodes that take tasks.
Nodes usable_nodes(Nodes nodes);

}  // namespace planner::live
