#pragma once
// Gives each thing that can fail a variable of a decision diagram, and states when a manager or a zone is down.
#include <cstdint>
#include <vector>

#include "planner/analysis/chance/loss_model.hpp"
#include "planner/base/graph/decision_diagram.hpp"

namespace planner::chance {

/// A variable is numbered when it is first used, and a domain before the smaller ones inside it. Asking about the
/// managers in the order of the tree of failure domains therefore gives the variables that order too.
class FailureVariables {
 public:
  /// Only the domains in `included`, which are indices into the model, can fail. The model must outlive this object.
  FailureVariables(const LossModel& model, std::vector<int> included, std::int64_t steps);

  /// Returns a new variable.
  graph::Formula fails(double probability);
  /// Is true if the manager fails, or a domain around it. Ask once for each manager.
  graph::Formula manager_is_down(int manager);
  /// Is true if a domain fails that has this part of the routing.
  graph::Formula part_is_down(int part);

  graph::DecisionDiagram diagram;
  std::vector<double> p;                 // by variable
  std::vector<int> variable_of_manager;  // −1: none so far
  std::vector<int> variable_of_domain;   // the same

 private:
  graph::Formula any_fails(const std::vector<int>& domains);

  const LossModel& model_;
  std::vector<std::vector<int>> around_manager_, around_part_;  // domains, the largest first
};

}  // namespace planner::chance
