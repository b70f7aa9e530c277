#pragma once
// Finds goals that no distribution of managers over the declared places can reach, and the numbers that prove it.
#include <optional>
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::quorum {

struct Impossible {
  std::string level;         // level with too few domains, or over which the managers are spread
  int domains = 0;           // of that level
  int lost = 0;              // domains that the goal allows to be lost at once
  int nodes = 0;             // further single nodes
  int needed_domains = 0;    // 2 · lost + 1; 0 if there are enough
  int needed_managers = 0;   // smallest number that reaches the goal; 0 if not computed
  int allowed_managers = 0;  // goals.max_managers
};

/// Returns nullopt if some distribution reaches the goal. Also returns nullopt for racks and for declared domains that
/// overlap or do not contain every place, because managers could then be outside all domains.
std::optional<Impossible> impossible_because(const model::Cluster& cluster, const model::SurvivalGoal& goal);

}  // namespace planner::quorum
