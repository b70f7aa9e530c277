// Decides what `labels --apply` changes in the Swarm as it is now, in which order, and what it refuses.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "planner/operations/apply/evaluation.hpp"
#include "planner/operations/apply/writes.hpp"

namespace planner::apply {

/// One update of a node.
struct LabelStep {
  std::string node, name;  // `node` is an ID
  NodeChange change;
  /// It only adds labels that the node lacks, and no constraint of a running service gets another answer.
  bool is_harmless = false;
};

struct LabelPlan {
  int targets = 0;  // The spec knows so many nodes.
  /// A pin leaves its old node before it comes to the new one.
  std::vector<LabelStep> steps = {};
  /// The user has not allowed these.
  std::vector<Problem> refusals = {};
  std::vector<std::string> notes = {};
};

/// Terms::spec must be set.
LabelPlan plan_labels(const Present& present, const Terms& terms);

/// Returns the services of which the step stops a task.
std::set<std::string> stopped_by(const Present& present, const LabelStep& step);

/// Returns the risks of these steps for the tasks that run now, apart from those that the user has allowed. Each step
/// is judged as if it came first.
std::vector<Problem> risks_for_tasks(const Present& present, const Terms& terms, const std::vector<LabelStep>& steps);

}  // namespace planner::apply
