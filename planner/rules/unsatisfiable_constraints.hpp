#pragma once
// Constraints in a stack file that no node of any Swarm can satisfy.
#include <string>
#include <vector>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

struct UnsatisfiableConstraint {
  const model::Text* entry = nullptr;
  std::string why, help;
  bool assumed = false;  // it, or the constraint that excludes it, is the default of a variable
};

/// In the order of the constraints. Skips invalid ones and those that are not known.
std::vector<UnsatisfiableConstraint> unsatisfiable_constraints(const model::Service& service);

}  // namespace planner::rules
