#pragma once
// Says which nodes of a layout may run a service. The verdict, the capacity and the rules all ask here.
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/model/topology.hpp"

namespace planner::stackfile {

/// Consecutive nodes of one pool.
struct NodeRun {
  model::PoolIndex pool{};
  model::NodeIndex first{};  // unused for an autoscaled pool
  int count = 0;             // of an autoscaled pool its minimum, which may be 0
};

/// The nodes that meet the constraints of a service, also those that are drained, paused, down or too small.
struct Eligible {
  std::vector<NodeRun> runs;  // in the order of the pools
  std::string undecided;      // a constraint that the layout cannot decide; `runs` has the nodes that may meet it
  bool readable = true;       // false: a constraint has a variable without a value, or Swarm refuses it
  std::vector<docker::Constraint> decided = {};
  std::set<std::string> unseen =
      {};  // "db=true": the labels that it asks for if Topology::labels_unknown; `runs` ignores them
};

/// The attributes of a pool's nodes that constraints use, without host names; `levels` is level_labels(topology).
docker::NodeAttributes pool_attributes(const model::Topology& topology, model::PoolIndex pool,
                                       const std::vector<std::string>& levels);

/// The same with the host name and the address of a node.
docker::NodeAttributes with_name(docker::NodeAttributes attributes, const model::Node& node);

/// Adds those of the nodes `among` that may run a service to `runs`. `attributes` are those of their pool.
void add_eligible(const model::Topology& topology, const NodeRun& among, const docker::NodeAttributes& attributes,
                  std::span<const docker::Constraint> constraints, std::vector<NodeRun>& runs);

/// Services with the same constraints share the work and the result.
class EligibleNodes {
 public:
  /// Keeps the reference.
  explicit EligibleNodes(const model::Topology& topology);

  /// `service` is in Swarm's terms. The result lives as long as this object.
  const Eligible& of(const model::Service& service);

  /// All nodes of the Swarm, a run for each pool.
  const std::vector<NodeRun>& all() const { return all_; }
  const docker::NodeAttributes& attributes(model::PoolIndex pool) const { return attributes_[pool]; }

 private:
  using ByValue = std::map<std::string, std::vector<NodeRun>>;  // by a value in lower case

  const std::vector<NodeRun>& hosts_named(const std::string& name);
  void index_labels();
  const std::vector<NodeRun>& candidates(const docker::Constraint& constraint);
  bool is_undecided(const docker::Constraint& constraint);
  Eligible find(docker::Placement placement);

  const model::Topology& topology_;
  std::vector<NodeRun> all_, autoscaled_;
  IndexedVector<model::PoolIndex, docker::NodeAttributes> attributes_;
  ByValue by_host_;
  bool has_all_hosts_ = false;
  std::optional<std::map<std::string, ByValue>> by_label_;  // by its key
  std::map<std::vector<std::string>, Eligible> known_;
};

}  // namespace planner::stackfile
