#pragma once
// The results for one level and for all domains together: the effect of losing k domains, and the minimal cut sets.
#include <cstdint>
#include <optional>
#include <span>

#include "planner/analysis/quorum/counting.hpp"
#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/listing.hpp"
#include "planner/analysis/quorum/overlap.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/analysis/quorum/worst_loss.hpp"

namespace planner::quorum {

/// Limits in steps. The header of each algorithm defines its step.
struct Limits {
  std::int64_t counting = kCountingSteps;
  std::int64_t listing = kListingSteps;
  std::int64_t overlap = kOverlapSteps;
  std::int64_t loss = kLossSteps;
  std::int64_t diagram = 4'000'000;  // see graph/decision_diagram.hpp
};

/// `voters`: the domains hold those that are up; at least a majority. `within` limits the size of the cut sets. The
/// other results do not depend on it.
LevelQuorum judge_level(const LevelDomains& level, Voters voters, const Limits& limits = {},
                        std::optional<int> within = std::nullopt);

/// Judges all domains together, including those without managers.
CutSets judge_mixed(std::span<const Domain> domains, Voters voters, const Limits& limits = {},
                    std::optional<int> within = std::nullopt);

}  // namespace planner::quorum
