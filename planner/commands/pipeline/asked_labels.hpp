#pragma once
// Says how many nodes are taken to have the labels that constraints ask for, where the input does not show the labels.
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::pipeline {

/// Has each set of labels once.
std::vector<model::AskedLabels> find_asked_labels(const model::Cluster& cluster);

}  // namespace planner::pipeline
