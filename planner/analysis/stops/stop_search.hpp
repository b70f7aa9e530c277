#pragma once
// Searches for the largest set of domains, managers or other nodes that may be stopped together.
#include <cstdint>
#include <string>
#include <vector>

#include "planner/analysis/links/parting_loss.hpp"
#include "planner/analysis/quorum/domains.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/analysis/stops/maintenance.hpp"
#include "planner/analysis/stops/stop_candidates.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::stops {

struct Stoppable {
  std::string id;
  std::vector<int> managers;  // only those that are up
  std::vector<int> parts;
  std::vector<model::NodeIndex> nodes = {};  // where services are counted
  std::vector<model::PoolIndex> pools = {};  // that scale by themselves
  std::vector<model::PlaceIndex> places = {};  // with members of data quorums outside the stack
};

/// Interchangeable members: only the number of stopped ones matters.
struct StopKind {
  std::vector<Stoppable> members;
};

/// What may be stopped, and what must hold meanwhile.
struct StopSearch {
  const model::Cluster& cluster;
  links::SiteMap map;
  std::vector<model::NodeIndex> managers;
  std::vector<quorum::Domain> domains;
  links::StateBefore before;
  std::vector<StopKind> kinds;
  int free = 0;  // domains without managers or routing: stopping them is always safe
  bool goals = true;
  std::int64_t steps = 0;
  const StopCandidates* candidates = nullptr;
  std::vector<const model::SurvivalGoal*> counted = {};  // goals that hold while nothing more is stopped
  std::vector<int> taken = {}, best_taken = {};
  int best = -1;

  int majority() const { return quorum::majority_of(static_cast<int>(managers.size())); }
  links::StateBefore state() const;
  capacity::Stopped stopped() const;
  bool quorum_holds(const links::StateBefore& now) const;
  bool holds() const;
  bool goal_holds(const model::SurvivalGoal& goal, const links::StateBefore& now) const;
};

/// With `goals` every survival and capacity goal in `counted` and in the check must hold too. `overlapping`: a manager
/// may be in two members.
LargestStop find_largest(StopSearch search, bool goals, bool overlapping);

struct OthersStopped {
  std::vector<model::NodeIndex> nodes;  // in node order
  int at_most = 0;                      // upper bound; equals the number of `nodes` if that is proved optimal
};

/// Applies in addition to `stopped`. One step tries one set.
OthersStopped stop_others(const model::Cluster& cluster, const StopCandidates& candidates,
                          const capacity::Stopped& stopped, bool goals, std::int64_t steps);

}  // namespace planner::stops
