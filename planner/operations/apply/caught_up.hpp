// Tests whether a member of one of swarmplan's recipes has caught up with the others. Swarm shows only that it runs.
#pragma once

#include <string>
#include <vector>

#include "planner/operations/apply/present.hpp"

namespace planner::apply {

struct MemberTest {
  /// These words run in the member's container.
  std::vector<std::string> command;
  /// The member has caught up if the command succeeds and this returns an empty string. Otherwise it returns a clause
  /// such as "it is 30 MiB behind the primary". It is null if the exit code says all.
  std::string (*find_fault)(const std::string& output) = nullptr;
};

/// Returns null if the service is not a member in a copy of a recipe.
const MemberTest* test_of_member(const Present& present, const live::RunningService& member);

}  // namespace planner::apply
