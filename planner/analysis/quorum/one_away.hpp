#pragma once
// Finds domains whose loss is fatal, domains whose loss leaves no spare manager, and useless managers.
#include <string>
#include <vector>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::quorum {

struct OneAway {
  std::vector<std::string> fatal;       // ids of domains, then host names; each single loss loses the quorum
  std::vector<std::string> last_straw;  // ids of domains after whose loss exactly a majority is left
  /// Zones and racks in which a manager can be demoted without reducing what any level survives.
  std::vector<std::string> buys_nothing;
};

OneAway find_one_away(const model::Cluster& cluster, const Quorum& quorum);

}  // namespace planner::quorum
