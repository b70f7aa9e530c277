#pragma once
// Estimates how many nodes have the labels that placement constraints ask for, when the input does not show the labels
// of the nodes. A label either pins its services, so that their tasks have no other node to move to, or marks a group
// of at least two nodes among which the tasks can move. A Cluster is the model of the whole Swarm, with its nodes and
// services.
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::pipeline {

/// Returns each distinct set of labels once, with the services that ask for it, the assumed number of nodes, and
/// whether it pins.
std::vector<model::AskedLabels> find_asked_labels(const model::Cluster& cluster);

/// Makes the cautious assumption for a planned stop of nodes, which must be safe unconditionally: if the nodes are
/// real, every label pins. If the nodes were made up because only stack files were given, they keep their labels, and
/// the node counts are added to the assumptions that the user is shown.
void treat_labels_as_pins(model::Cluster& cluster);

}  // namespace planner::pipeline
