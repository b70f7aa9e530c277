#pragma once
// The oracle for reachability: checks every zone, link and node. Shares no code with planner/ except the plain data of
// the model.
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

/// What is down. A place in the list is down with everything in it.
struct Down {
  std::set<model::NodeIndex> nodes;
  std::set<model::PoolIndex> pools;   // autoscaled ones
  std::set<model::PlaceIndex> zones;  // of core regions
  std::vector<std::pair<model::PlaceIndex, model::PlaceIndex>> cuts;
};

bool lies_in(const model::Cluster& cluster, model::PlaceIndex inner, model::PlaceIndex outer);
model::PlaceIndex place_named(const model::Cluster& cluster, const std::string& id);
std::vector<model::NodeIndex> all_managers(const model::Cluster& cluster);
model::PlaceIndex home_of(const model::Cluster& cluster, model::NodeIndex node);  // its zone or rack
model::PlaceIndex region_around(const model::Cluster& cluster, model::PlaceIndex place);

/// Adds a complete place, or a declared domain with its places.
void take_place(const model::Cluster& cluster, model::PlaceIndex place, Down& down);
void take_domain(const model::Cluster& cluster, const model::FailureDomain& domain, Down& down);

/// Two regions that a link connects, and the places that it names: a zone, else the region.
struct BruteJoin {
  model::PlaceIndex from{}, to{};
  model::PlaceIndex from_end{}, to_end{};
  std::size_t link = 0;
};

/// Links of core regions, without those that a cut or a lost end disables.
std::vector<BruteJoin> joins_after(const model::Cluster& cluster, const Down& down);

/// By place: the component of a core region, −1 if it is down and for all other places.
IndexedVector<model::PlaceIndex, int> region_labels(const model::Cluster& cluster, const Down& down);

/// The most connected managers that are up, without cuts.
int heaviest_side(const model::Cluster& cluster, const Down& down);

/// Calls `look` with every loss of exactly this many domains of each level (all, if there are fewer), in addition to
/// `before`. For single nodes, loses only managers.
void for_each_loss(const model::Cluster& cluster, const model::SurvivalGoal& goal, const Down& before,
                   const std::function<void(const Down&)>& look);

/// Returns whether every loss of the goal leaves a side with a majority.
bool goal_holds_after(const model::Cluster& cluster, const model::SurvivalGoal& goal, const Down& before);

int half_and_one(int managers);

}  // namespace planner::test
