#pragma once
// Losses that leave enough managers but partition them: survival goals for a spec with links.
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/links/site_map.hpp"
#include "planner/analysis/quorum/domains.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// About a sixth of a second. One step checks one link, site or manager.
constexpr std::int64_t kPartingSteps = 100'000'000;

/// A loss named by a goal that leaves no connected side with a majority.
struct PartingLoss {
  std::vector<std::string> ids;  // of the domains lost, in the order of the goal's levels, then of the topology
  int left = 0;                  // managers on the largest remaining side, without the single nodes of the goal
  int up = 0;                    // managers that are up, on all sides
};

struct PartingSearch {
  std::optional<PartingLoss> loss;  // the first of those that leave the fewest
  bool complete = true;             // false: a limit stopped the search; a loss that was found is still valid
};

/// What is down before the loss.
struct StateBefore {
  std::vector<bool> up;          // by manager
  std::vector<bool> down_parts;  // by part
};

StateBefore all_up(const SiteMap& map);

/// `domains`: from quorum::domains_of. The goal's single nodes are lost in the worst place, on the largest side.
PartingSearch find_parting_loss(const model::Cluster& cluster, const SiteMap& map,
                                std::span<const quorum::Domain> domains, const model::SurvivalGoal& goal,
                                const StateBefore& before, std::int64_t steps = kPartingSteps);

}  // namespace planner::links
