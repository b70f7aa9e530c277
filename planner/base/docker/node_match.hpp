#pragma once
// Decides which nodes a constraint matches.
// Source: github.com/moby/swarmkit manager/constraint/constraint.go, NodeMatches (the same in engines 20.10 to 29).
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/base/model/value.hpp"

namespace planner::docker {

/// The attributes of a node that constraints use. Nullopt means that only a running engine knows the value; constraints
/// on it then match.
struct NodeAttributes {
  std::optional<std::string> id, host_name, address, os, arch;
  std::string role;      // manager, worker
  model::Labels labels;  // sorted
  std::optional<model::Labels> engine_labels;
};

/// Returns the label's value. A missing label equals an empty one, as in Swarm.
std::string_view label_of(const model::Labels& labels, std::string_view key);

/// Ignores the case of keys, except for label names after node.labels. and engine.labels. A key that Swarm does not
/// know matches no node. node.ip accepts one address or subnet.
bool matches(const NodeAttributes& node, const Constraint& constraint);

/// True if the node meets all constraints and runs the image. Availability and room are not its question. Nodes with
/// Windows run only Windows images, and an image is for Linux unless a constraint on the operating system says
/// otherwise.
bool may_run(const NodeAttributes& node, std::span<const Constraint> constraints);

/// The constraints of a service, as far as they can be read.
struct Placement {
  std::vector<Constraint> constraints;
  std::string unread;  // the first one with a variable that has no value, or that Swarm refuses; it is left out
};

Placement read_placement(std::span<const model::Text> constraints);

/// True if the constraint uses a host name or address, which differ between otherwise equal nodes.
bool names_node(const Constraint& constraint);

}  // namespace planner::docker
