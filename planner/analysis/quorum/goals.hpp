#pragma once
// Judges a survival goal by the worst loss that it covers.
#include <span>

#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/quorum.hpp"

namespace planner::quorum {

/// `nodes` is the level `node`, with one domain per manager. Ignores levels that the layout lacks.
GoalQuorum judge_goal(const model::SurvivalGoal& goal, std::span<const LevelDomains> levels, const LevelDomains& nodes);

}  // namespace planner::quorum
