#pragma once
// Finds the worst and the mildest loss of a number of domains.
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/quorum/domains.hpp"

namespace planner::quorum {

/// One step looks at one manager of one domain.
constexpr std::int64_t kLossSteps = 8'000'000;

/// Any `count` domains of one level, or all if there are fewer.
struct AnyOf {
  const LevelDomains* level = nullptr;
  int count = 1;
};

struct WorstLoss {
  int lost = 0;                  // managers
  std::vector<std::string> ids;  // the domains that contribute, in the order of the choices and then by id; nodes last
  int at_most = 0;               // upper bound; equals `lost` unless the steps ran out
};

/// Returns the loss of `count` domains of each level and `nodes` further nodes that takes most managers. Overlapping
/// managers count once, so nested domains never make a loss worse. `node_ids` are the managers' ids.
WorstLoss worst_loss(std::span<const AnyOf> choices, int nodes, std::span<const std::string_view> node_ids,
                     std::int64_t steps = kLossSteps);

struct MildestLoss {
  int lost = 0;
  bool exact = true;  // false if the steps ran out: another loss may take fewer
};

/// Returns the loss of exactly `count` domains of a level that takes fewest managers. Includes domains without
/// managers.
MildestLoss mildest_loss(const LevelDomains& level, int count, int managers, std::int64_t steps = kLossSteps);

}  // namespace planner::quorum
