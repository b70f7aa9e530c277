#pragma once
// Says whether a node can take a task, with the filters of Swarm's scheduler. The simulated scheduler, the check of
// capacity, `lint` and `deploy` all ask `room_on`. The filter for cluster volumes is left out, because it depends on
// what their plugin reports at that moment.
// Source: github.com/moby/swarmkit manager/scheduler/filter.go and pipeline.go (the same in engines 20.10 to 29).
#include <algorithm>
#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/docker/arch.hpp"
#include "planner/base/docker/node_match.hpp"

namespace planner::docker {

/// The filters are in the order in which the scheduler tries them.
enum class Filter : std::uint8_t { ready, resources, plugins, constraints, platform, host_ports, max_replicas, none };

/// It stands for a size that is not known, and for any number of tasks.
inline constexpr std::int64_t kUnlimited = std::numeric_limits<std::int64_t>::max();

struct HostPort {
  std::string protocol;
  int port = 0;

  friend bool operator==(const HostPort&, const HostPort&) = default;
};

struct Plugin {
  std::string kind, name;  // The kind is "Volume", "Network" or "Log".
};

/// What each task of a service takes from its node. `Port` is anything that tells host ports apart.
template <class Port>
struct Demand {
  std::int64_t nano_cpus = 0, memory = 0;
  std::span<const std::int64_t> generic = {};
  std::span<const Port> ports = {};
  std::int64_t max_per_node = 0;  // 0: no limit
};

/// What a node offers to that service.
template <class Port>
struct Supply {
  std::int64_t nano_cpus = kUnlimited, memory = kUnlimited;  // not reserved by its tasks
  std::span<const std::int64_t> generic = {};                // the same, in the order of Demand::generic
  std::span<const Port> taken_ports = {};
  std::int64_t own_tasks = 0;
  // No task changes these, so a caller may find them once for many questions.
  bool takes_tasks = true, has_plugins = true, meets_constraints = true, has_platform = true;
};

struct Room {
  std::int64_t tasks = kUnlimited;
  Filter limit = Filter::none;  // the first filter that allows no more
};

/// Returns how many further tasks of the service the node can take.
template <class Port>
Room room_on(const Supply<Port>& node, const Demand<Port>& task) {
  Room room;
  const auto allow = [&](Filter filter, std::int64_t tasks) {
    if (std::max<std::int64_t>(tasks, 0) < room.tasks) room = {std::max<std::int64_t>(tasks, 0), filter};
  };
  const auto reserve = [&](std::int64_t needed, std::int64_t free) {
    if (needed > 0 && free != kUnlimited) allow(Filter::resources, free / needed);
  };
  if (!node.takes_tasks) return {0, Filter::ready};
  reserve(task.nano_cpus, node.nano_cpus);
  reserve(task.memory, node.memory);
  for (std::size_t kind = 0; kind < task.generic.size(); ++kind) reserve(task.generic[kind], node.generic[kind]);
  if (!node.has_plugins) allow(Filter::plugins, 0);
  if (!node.meets_constraints) allow(Filter::constraints, 0);
  if (!node.has_platform) allow(Filter::platform, 0);
  if (!task.ports.empty())
    allow(Filter::host_ports, std::ranges::find_first_of(task.ports, node.taken_ports) == task.ports.end() ? 1 : 0);
  if (task.max_per_node > 0) allow(Filter::max_replicas, task.max_per_node - node.own_tasks);
  return room;
}

/// Returns true if the image runs on the node. An image without platforms runs on any.
bool has_platform(const NodeAttributes& node, std::span<const Platform> platforms);

bool has_plugin(std::span<const Plugin> installed, const Plugin& needed);

/// Returns the spelling of an architecture in which the scheduler compares it, such as amd64 for x86_64.
std::string_view compared_arch(std::string_view arch);

}  // namespace planner::docker
