#pragma once
// Lists the losses that must be judged, and ranks them by their effect on the tasks. Losses that take equally many
// nodes of each kind are judged once.
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/capacity/capacity_model.hpp"

namespace planner::capacity {

/// The nodes of one domain on which some service may run.
struct LossDomain {
  std::string id;  // for single nodes the host name, or PLACE:ROLE of an autoscaling pool
  std::vector<model::NodeIndex> nodes;
  std::vector<std::pair<model::PoolIndex, int>> pools;  // autoscaling pools, and the number of their nodes
};

/// Domains that differ only in name.
struct LossClass {
  std::int64_t size = 0;
  std::vector<LossDomain> domains;                  // for single nodes only the first hundred
  std::vector<std::pair<int, std::int64_t>> taken;  // what each domain takes: kind of node, number
};

struct LossLevel {
  std::string level;
  bool overlap = false;  // a node may be in two of the domains, so their nodes do not add up
  std::vector<LossClass> classes = {};
  std::int64_t idle = 0;                    // domains without a usable node
  std::vector<LossDomain> idle_first = {};  // the first hundred of them

  std::int64_t domains() const;
};

/// Returns one entry per level, in the order of Topology::levels. Domains without a usable node are in no class.
std::vector<LossLevel> loss_levels(const model::Topology& topology, const CapacityModel& model);

using Lost = std::vector<const LossDomain*>;

/// Returns the number of remaining nodes of each run.
std::vector<int> runs_left(const model::Topology& topology, const CapacityModel& model, const Lost& lost);

std::vector<std::int64_t> kinds_left(const CapacityModel& model, const std::vector<int>& runs);

/// Calls `visit` for every different loss of `count` domains of the level, or of all if there are fewer, until it
/// returns false. `visit` gets the lost domains (for single nodes only those that are kept), the remaining nodes of
/// each kind, and for the loss of one domain the number of equal losses.
void each_loss(const model::Topology& topology, const CapacityModel& model, const LossLevel& level, int count,
               const std::function<bool(const Lost&, const std::vector<std::int64_t>&, std::int64_t)>& visit);

/// Visits every distinct loss that a capacity goal of `count` domains covers. Some of the lost domains may have no
/// usable node, so it also visits losses of fewer domains.
void each_loss_of_goal(const model::Topology& topology, const CapacityModel& model, const LossLevel& level, int count,
                       const std::function<bool(const Lost&, const std::vector<std::int64_t>&, std::int64_t)>& visit);

/// Returns the number of tasks without a node, or for a resource the missing share. 0 if unknown, −1 if all tasks fit.
double gravity(const Fit& fit);

/// A member of a data quorum that waits for its node is what a good layout looks like after a loss.
bool only_member_waits(const CapacityModel& model, const Shortage& shortage);

/// The gravity without these, and without the services that have no node left; −1 if there are no others. `left` is by
/// kind of node.
double crowding(const CapacityModel& model, const Fit& fit, const std::vector<std::int64_t>& left);

}  // namespace planner::capacity
