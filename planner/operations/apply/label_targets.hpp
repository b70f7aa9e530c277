// Finds the nodes of a running Swarm that `labels --apply` labels, and how their labels differ from the spec.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "planner/operations/apply/evaluation.hpp"
#include "planner/operations/apply/writes.hpp"

namespace planner::apply {

/// Changes of labels, by the ID of their node.
using LabelChanges = std::map<std::string, NodeChange>;

struct LabelTargets {
  int count = 0;  // The spec knows so many nodes of the Swarm.
  LabelChanges changes = {};
  /// Each says that a node of the spec matches no node or several Ready ones, or that a node matches several pools.
  std::vector<Problem> problems = {};
  std::vector<std::string> notes = {};
};

LabelTargets find_label_targets(const live::Swarm& nodes, const migration::Side& spec);

}  // namespace planner::apply
