#pragma once
// Estimates how many nodes have the labels that placement constraints ask for, when the input does not show the labels
// of the nodes. A label either pins its services, so that their tasks have no other node to move to, or marks a group
// of at least two nodes among which the tasks can move. It pins if one of its services may keep data on its node or is
// a member of a replicated system such as etcd, or if its key identifies a node, as in host=db1. A Cluster is the model
// of the whole Swarm, with its nodes and services.
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::pipeline {

/// Returns one entry for each distinct set of labels that a service requires, such as {"db=true"}. The entry lists the
/// services that require the set, how many nodes are assumed to have it, and whether it pins those services.
std::vector<model::AskedLabels> find_asked_labels(const model::Cluster& cluster);

/// Prepares `cluster` for checking a planned stop of nodes, which must not silently rely on guessed labels. If the
/// input describes the nodes, every label is marked as pinning its services. If swarmplan invented the nodes because
/// only stack files were given, the labels stay as they are, and each that does not pin adds an assumption that the
/// user is shown: "At least 2 nodes have web=true."
void treat_labels_as_pins(model::Cluster& cluster);

}  // namespace planner::pipeline
