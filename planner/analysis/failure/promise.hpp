#pragma once
// Decides whether a survival goal covers a loss. Only a covered loss that loses the quorum breaks the goal.
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::failure {

/// "survive.zone", "survive_together"
std::string name_of(const model::SurvivalGoal& goal);

/// "application.zone"
std::string application_goal_name(const model::SurvivalGoal& goal);

/// One step tries one domain.
constexpr std::int64_t kPromiseSteps = 1'000'000;

/// Returns true if the lost managers and whole zones fit into as many domains of each level as the goal names. Also
/// returns true when the steps run out, so a goal that does not cover the loss may then be reported as broken.
bool promised(const model::Topology& topology, const model::SurvivalGoal& goal,
              std::span<const model::NodeIndex> managers_down, std::span<const model::PlaceIndex> zones_down,
              std::int64_t steps = kPromiseSteps);

}  // namespace planner::failure
