#pragma once
// Decides whether all tasks fit now, after the loss of any one domain, and after the losses that a goal names.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/capacity/capacity_model.hpp"

namespace planner::capacity {

/// A shortage with the names of services, resources and places.
struct Bottleneck {
  Shortage::Kind kind = Shortage::Kind::alone;
  std::vector<std::string> services = {};  // of the stack
  std::string what = {};  // the resource, port or network that is short; empty for `alone` and `packing`
  bool global = false;    // for `alone`: the service is global
  std::vector<std::pair<std::string, std::int64_t>> needs = {};  // for `alone`: what each task needs: resources,
  std::vector<std::string> ports = {};                           // host ports,
  std::optional<std::int64_t> most_per_node = {};                // and the limit of tasks per node
  std::int64_t wanted = 0;                                       // tasks, or an amount in the resource's unit
  std::int64_t held = 0;
  std::vector<std::string> places = {};  // zones and racks with room for some of it; in place order
  std::int64_t may_use = 0;              // remaining nodes on which one of these services may run
  AddressCount addresses = {};           // for `addresses`: what needs them
};

/// Additional nodes with which all tasks fit after the same loss. This is computed, not estimated.
struct MoreNodes {
  std::int64_t count = 0;
  std::string like;   // the existing node that they resemble: a host name, or PLACE:ROLE of an autoscaling pool
  std::string place;  // place of the existing node
  int kind = 0;       // the index of that node's kind in the CapacityModel
  /// These nodes, by zone or rack, are enough after the loss of any one domain of the level. The list is empty if nodes
  /// of one kind cannot achieve that.
  std::vector<std::pair<std::string, std::int64_t>> for_any_loss = {};
};

struct CapacityAfter {
  std::vector<std::string> lost;  // domains or nodes; empty if nothing is lost
  Fits fits = Fits::yes;
  std::vector<Bottleneck> bottlenecks;
  std::optional<MoreNodes> cure;
};

/// The loss of any one domain of a level. Counts only domains with nodes on which a service may run.
struct LevelCapacity {
  std::string level;
  int domains = 0;
  int failing = 0;  // domains whose loss leaves too little room
  int unknown = 0;
  std::optional<CapacityAfter> worst;  // the failing loss that leaves most tasks without a node; else an unknown one
  // The same for losses that leave every service some nodes, but too little room.
  int crowded = 0;
  std::optional<CapacityAfter> most_crowded = {};
};

struct CapacityGoalJudged {
  std::string level;
  int count = 1;
  bool met = true;
  bool proved = true;                  // false if some losses were not decided and none breaks the goal
  std::optional<CapacityAfter> worst;  // set if not met
};

/// A service that cannot be updated: it is start-first, and no placement has room for the additional task.
struct UpdateStuck {
  std::size_t service = 0;  // of Stack::services
  std::string lost;         // the zone or node whose loss causes it; empty if it is so now
  Bottleneck bottleneck;
};

struct Capacity {
  bool reserves = false;  // a service reserves CPUs, memory or generic resources
  bool limited = false;   // `reserves`, or a service has host ports or max_per_node: else all tasks fit on one node
  std::vector<std::string> unsized;  // reserved resources whose size is missing for a usable node
  CapacityAfter now;
  std::vector<LevelCapacity> levels;      // in the order of Topology::levels; only levels with several such domains
  std::vector<CapacityGoalJudged> goals;  // in the order of Goals::capacity
  std::vector<UpdateStuck> stuck;

  /// True if all sizes that matter are known.
  bool judged() const { return reserves && unsized.empty(); }
};

/// Returns nullopt if no service of the user runs in a Swarm, or if the layout is too large to judge.
std::optional<Capacity> judge_capacity(const model::Cluster& cluster, const stackfile::Stack& stack);

/// Judges one failure, for `simulate`. `down` must include drained nodes, which take no tasks. Ignores cuts.
std::optional<CapacityAfter> capacity_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                            const IndexedVector<model::NodeIndex, bool>& down,
                                            const IndexedVector<model::PoolIndex, bool>& down_pools);

/// Networks that lack addresses once these nodes are lost. Cheap: nothing is placed.
std::vector<Bottleneck> short_networks_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                             const IndexedVector<model::NodeIndex, bool>& down,
                                             const IndexedVector<model::PoolIndex, bool>& down_pools);

/// Whether some network lacks addresses.
bool lacks_addresses(const CapacityAfter& after);

}  // namespace planner::capacity
