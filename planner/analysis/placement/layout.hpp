#pragma once
// The fixed input of the scheduler: nodes, services, and which of them match.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/docker/node_filters.hpp"
#include "planner/base/text/index.hpp"

namespace planner::placement {

// Indices into a Layout. Its nodes are those of the Swarm, autoscaled ones included; model::NodeIndex is of the spec.
using NodeIndex = Index<struct Node>;
using ServiceIndex = Index<struct Service>;
using BranchIndex = Index<struct Branch>;

enum class Status : std::uint8_t { ready, down, unknown };
enum class Availability : std::uint8_t { active, pause, drain };

using Generic = std::vector<std::pair<std::string, std::int64_t>>;

struct Node {
  docker::NodeAttributes attributes;
  int zone = 0;                   // for printing placements; the scheduler ignores it
  int kind = 0;                   // nodes of one kind differ only in name
  Status status = Status::ready;  // at the start
  Availability availability = Availability::active;
  std::optional<std::int64_t> nano_cpus, memory;  // nullopt: unlimited
  Generic generic;
};

using docker::HostPort;
using docker::Platform;

struct Service {
  std::string name;
  bool global = false;
  int replicas = 1;  // unused for global
  std::vector<docker::Constraint> constraints;
  std::vector<std::string> preferences;    // spread descriptors, outermost first
  std::int64_t nano_cpus = 0, memory = 0;  // reserved
  Generic generic;
  std::vector<HostPort> ports;
  int max_per_node = 0;             // 0: no limit
  std::vector<Platform> platforms;  // empty: any
  bool restarts = true;             // false: restart condition "none"
  int max_attempts = 0;             // 0: no limit
  int parallelism = 1;              // of an update; 0: all at once
  bool start_first = false;
};

/// A branch of a spread tree. Branch 0 is the root, which is its own parent.
struct Branch {
  BranchIndex parent{};
  bool leaf = true;
};

/// The nodes as one service sees them.
struct View {
  IndexedVector<NodeIndex, bool> constraint, platform;  // whether the node passes
  IndexedVector<NodeIndex, BranchIndex> leaf;           // the node's branch
  IndexedVector<BranchIndex, Branch> branches;          // parents before children
  std::optional<NodeIndex> pinned_to = {};              // no other node meets the constraints

  /// Has all nodes that meet the constraints.
  IndexRange<NodeIndex> candidates() const {
    return pinned_to ? IndexRange<NodeIndex>(*pinned_to, 1) : constraint.indices();
  }
};

struct Layout {
  IndexedVector<NodeIndex, Node> nodes;
  IndexedVector<ServiceIndex, Service> services;
  bool guards_convergence = true;  // engine 28.3 and later
  std::vector<View> views;         // services with the same placement share one
  IndexedVector<ServiceIndex, std::size_t> view_numbers;

  const View& view_of(ServiceIndex service) const { return views[view_numbers[service]]; }
};

Layout make_layout(std::vector<Node> nodes, std::vector<Service> services, bool guards_convergence = true);

}  // namespace planner::placement
