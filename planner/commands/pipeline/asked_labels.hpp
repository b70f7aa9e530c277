#pragma once
// Says how many nodes are taken to have the labels that constraints ask for, where the input does not show the labels.
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::pipeline {

/// Has each set of labels once.
std::vector<model::AskedLabels> find_asked_labels(const model::Cluster& cluster);

/// For a planned stop, which must be safe without a condition: no label of a real node is taken to be on a second one.
/// Nodes that are made up keep their labels, and these are listed as assumed.
void take_labels_for_pins(model::Cluster& cluster);

}  // namespace planner::pipeline
