// Asks the data guard of a deploy whether new node labels take a service away from its local data.
#pragma once

#include <string>
#include <vector>

#include "planner/input/stackfile/pin_labels.hpp"
#include "planner/operations/apply/label_targets.hpp"
#include "planner/operations/deploy/service_data.hpp"

namespace planner::apply {

/// Returns a Swarm that has only the nodes, with their labels after the changes.
live::Swarm relabelled_nodes(const live::Swarm& swarm, const LabelChanges& changes);

/// Returns the data of a running service, with what the spec declares about it.
deploy::ServiceData data_of(const live::RunningService& service, const Terms& terms);

/// Returns the labels of the spec that pin data. A running service counts in place of the spec's.
std::vector<stackfile::CustomLabel> find_pins(const live::Swarm& swarm, const Terms& terms);

/// Returns the nodes that have the pin against the spec.
live::Nodes wrong_holders(const Present& present, const stackfile::CustomLabel& pin);

/// Returns the risks for data, also those that the user has allowed.
std::vector<Problem> risks_for_data(const Present& present, const Terms& terms, const LabelChanges& changes);

}  // namespace planner::apply
