#pragma once
// Constraints in a stack file that no node of any Swarm can satisfy.
#include <string>
#include <vector>

#include "planner/stackfile/stack_file.hpp"

namespace planner::rules {

struct UnsatisfiableConstraint {
  const stackfile::WrittenText* entry = nullptr;
  std::string why, help;
};

/// In the order of the constraints. Skips invalid ones and those with a variable.
std::vector<UnsatisfiableConstraint> unsatisfiable_constraints(const stackfile::StackFileService& service);

}  // namespace planner::rules
