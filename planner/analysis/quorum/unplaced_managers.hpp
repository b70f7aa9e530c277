#pragma once
// Managers of a running Swarm whose place no label gives. The counts of the quorum take them to survive every loss of a
// place; a promise must hold wherever they are.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::quorum {

/// True for a node of a running Swarm that may be in any place of this level.
bool is_unplaced(const model::Cluster& cluster, model::NodeIndex node, std::string_view level);

/// The managers that are up and may be in any place of this level ("zone"). Empty for a spec, and for the level "node".
std::vector<model::NodeIndex> unplaced_managers(const model::Cluster& cluster, std::string_view level);

struct Doubt {
  std::string level;
  std::vector<model::NodeIndex> managers;
  int losses = 1;  // the fewest places of the level that stop the Swarm if these managers are in them
};

/// The outermost level at which the Swarm survives fewer losses than counted, if its unplaced managers are in the
/// places that have most of the others.
std::optional<Doubt> find_doubt(const model::Cluster& cluster, const Quorum& quorum);

}  // namespace planner::quorum
