#pragma once
// Converts a spec to the question for judge_fit: kinds of equivalent nodes, and the needs of each task. Also checks the
// one need that judge_fit does not know: addresses on overlay networks.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/capacity/fit.hpp"
#include "planner/analysis/capacity/overlay_networks.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::capacity {

/// Equivalent nodes of one pool: all of them, or those in a row that no constraint tells apart.
struct NodeRange {
  model::PoolIndex pool{};
  model::NodeIndex first{};  // unused for an autoscaling pool
  int count = 0;             // for an autoscaling pool its `min`
  int kind = 0;              // index into FitQuestion::nodes
};

/// A network whose addresses may not last.
struct TightNetwork {
  OverlayNetwork network;
  std::vector<int> tasks;  // kinds of task on it
  std::int64_t virtual_ips = 0;
};

struct CapacityModel {
  FitQuestion question;  // before any loss
  std::vector<NodeRange> runs;
  std::vector<const model::Service*> services;  // by kind of task
  // By kind of task: the tasks are wanted even if no node is left for them. False for model::Service::per_place, and
  // for services that can run only on autoscaling pools with `min` 0.
  std::vector<bool> owed;
  std::vector<bool> members;               // by kind of task: of a data quorum, which may work while one of them waits
  std::vector<std::vector<int>> kinds_of;  // by kind of task: the kinds of node that it may use
  std::vector<std::size_t> first_alike;    // by kind of task: the first one with the same constraints
  std::vector<std::vector<std::size_t>> runs_of;  // by kind of node
  bool competing = false;                  // on some node, the tasks of one service can leave too little for another's
  std::vector<std::string> resources;  // "cpus", "memory", then generic resources by name
  std::vector<std::string> ports;      // "443/tcp"
  bool reserves = false;               // a service reserves resources
  bool limited = false;                // `reserves`, or a service has host ports or max_per_node
  std::vector<std::string> unsized;    // reserved resources whose size is missing for a usable node
  std::vector<TightNetwork> networks;
  std::int64_t swarm_nodes = 0;  // including drained ones
};

/// The stack's own networks, without those that can never be too small, whatever is lost.
std::vector<OverlayNetwork> tight_networks(const model::Cluster& cluster, const stackfile::Stack& stack);

/// Ignores jobs, because their tasks end and free their resources. `stack` must outlive the result. Returns nullopt if
/// the user has no service to place, or if the layout is too large.
std::optional<CapacityModel> model_capacity(const model::Cluster& cluster, const stackfile::Stack& stack);

/// The same with the nodes of the cluster, for who has asked them already.
std::optional<CapacityModel> model_capacity(const model::Cluster& cluster, const stackfile::Stack& stack,
                                            stackfile::EligibleNodes& nodes);

/// Returns the number of remaining nodes of each kind.
std::vector<std::int64_t> count_left(const model::Topology& topology, const CapacityModel& model,
                                     const IndexedVector<model::NodeIndex, bool>& down,
                                     const IndexedVector<model::PoolIndex, bool>& down_pools);

/// Returns the question for these numbers of remaining nodes.
FitQuestion with_nodes(const CapacityModel& model, const std::vector<std::int64_t>& left);

/// The kinds of node that any of these kinds of task may use; sorted.
std::vector<int> kinds_for(const CapacityModel& model, const std::vector<int>& tasks);

/// How many tasks of a replicated service the remaining nodes can hold if they run nothing else. Returns nullopt if
/// that is enough.
std::optional<std::int64_t> too_little_room(const CapacityModel& model, std::size_t task,
                                            const std::vector<std::int64_t>& left);

/// Judges that question, without a witness. With `members_wait`, the members of a data quorum that their nodes cannot
/// take are left out. If no services compete, it costs one look at the kinds of node of each.
Fit judge_left(const CapacityModel& model, const std::vector<std::int64_t>& left, std::int64_t steps,
               bool members_wait = false);

/// Once only these nodes are left.
AddressCount count_addresses(const CapacityModel& model, const TightNetwork& tight,
                             const std::vector<std::int64_t>& left);

/// Adds a shortage for each network that is too small; then not all fits. `one_more` is a kind of task, or -1.
void add_address_shortages(const CapacityModel& model, const std::vector<std::int64_t>& left, int one_more, Fit& fit);

}  // namespace planner::capacity
