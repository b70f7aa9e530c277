#pragma once
// Finds the order in which the stacks of a Swarm are deployed.
#include <optional>
#include <span>
#include <vector>

#include "planner/base/model/stack_source.hpp"

namespace planner::model {

struct DeployOrder {
  /// Each stack follows those of its `after` and those whose networks it joins. If the two disagree, `after` wins.
  /// Otherwise the given order stays.
  std::vector<const StackSource*> stacks;
  /// This error names stacks that wait for each other. `stacks` is complete even so.
  std::optional<text::Finding> cycle;
};

DeployOrder deploy_order(std::span<const StackSource> stacks);

}  // namespace planner::model
