#pragma once
// Finds the eligible nodes of a service, which are the nodes that meet its placement constraints. The failure analysis,
// the capacity check and the lint rules all use this one answer. The nodes come from a model::Topology, the list of the
// cluster's machines, which groups identical nodes of one role and location into pools.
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

/// Describes a range of consecutive nodes of one pool.
struct NodeRange {
  model::PoolIndex pool{};
  /// The index is unused for an autoscaled pool, whose nodes are not known individually.
  model::NodeIndex first{};
  /// For an autoscaled pool, the count is its minimum size, which may be 0.
  int count = 0;
};

/// Lists the nodes that meet the constraints of a service, including those that are drained, paused, down or too small.
struct Eligible {
  /// Each run is a range of consecutive eligible nodes. The runs are in the order of the pools.
  std::vector<NodeRange> runs;
  /// This is the text of one constraint that cannot be evaluated, such as one on node.id, or empty if there is none.
  /// `runs` includes all nodes that may meet it.
  std::string undecided;
  /// The flag is false if a constraint has a variable without a value, or if Swarm refuses a constraint. `undecided`
  /// then has that constraint, and `runs` ignores it.
  bool readable = true;
  /// These constraints could be evaluated.
  std::vector<docker::Constraint> decided = {};
  /// If the input does not show node labels (Topology::labels_unknown), this set has the labels that the service
  /// requires, such as "db=true". `runs` ignores those constraints, and they are in neither `decided` nor `undecided`.
  std::set<std::string> unseen = {};
};

/// Returns the attributes that constraints test and that all nodes of a pool share, which excludes host names. `levels`
/// is model::level_labels(topology), the keys of the location labels, such as "zone".
docker::NodeAttributes pool_attributes(const model::Topology& topology, model::PoolIndex pool,
                                       const std::vector<std::string>& levels);

/// Returns `attributes` with the host name and the address of `node` filled in.
docker::NodeAttributes with_name(docker::NodeAttributes attributes, const model::Node& node);

/// Appends to `runs` the nodes of `among` that meet the constraints. `attributes` is pool_attributes of their pool.
void add_eligible(const model::Topology& topology, const NodeRange& among, const docker::NodeAttributes& attributes,
                  std::span<const docker::Constraint> constraints, std::vector<NodeRange>& runs);

/// Finds and caches eligible nodes. Services with the same constraints share one result.
class EligibleNodes {
 public:
  /// The topology must outlive this object.
  explicit EligibleNodes(const model::Topology& topology);

  /// Returns the eligible nodes. Only Service::constraints is read, so the caller must first convert any required node
  /// roles and architectures to constraints, by with_placement(). The result lives as long as this object.
  const Eligible& of(const model::Service& service);

  /// Returns all nodes of the Swarm, as one range for each pool.
  const std::vector<NodeRange>& all() const { return all_; }
  /// Returns the cached pool_attributes of the pool.
  const docker::NodeAttributes& attributes(model::PoolIndex pool) const { return attributes_[pool]; }

 private:
  /// The key is a host name or a label value, in lower case.
  using ByValue = std::map<std::string, std::vector<NodeRange>>;

  const std::vector<NodeRange>& hosts_named(const std::string& name);
  void index_labels();
  /// Narrows the search to the nodes that may meet the constraint, or returns all nodes if no index applies.
  const std::vector<NodeRange>& candidates(const docker::Constraint& constraint);
  bool is_undecided(const docker::Constraint& constraint);
  Eligible find(docker::Placement placement);

  const model::Topology& topology_;
  std::vector<NodeRange> all_, autoscaled_;
  IndexedVector<model::PoolIndex, docker::NodeAttributes> attributes_;
  ByValue by_host_;
  /// The flag is true once `by_host_` indexes every host, and not only those that were looked up.
  bool has_all_hosts_ = false;
  /// The outer key is the name of a label. The index is built on first use.
  std::optional<std::map<std::string, ByValue>> by_label_;
  /// The cache is keyed by the text of the constraints.
  std::map<std::vector<std::string>, Eligible> known_;
};

}  // namespace planner::stackfile
