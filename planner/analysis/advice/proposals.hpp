#pragma once
// Declares the proposals, which are functions that each suggest one kind of change for a weak part, and their helpers.
// A part is one thing that the application needs, such as a service or a quorum (a replicated store), and it is weak if
// the loss of a node or a failure domain can stop it. A proposal need not be right, because the caller tests each one
// on a copy of the cluster. A place is a region, a zone or a rack, and a pool is a set of identical nodes.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/advice/cluster_index.hpp"
#include "planner/analysis/advice/fixes.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::advice {

/// The context gives a proposal the weak part and the cluster around it.
struct ProposalContext {
  /// `now` has the cluster (the parsed nodes and services) with the changes accepted so far, and its failure analysis.
  const EvaluatedCluster& now;
  const application::Part& part;
  /// `nodes` lists the roles and architectures that constraints can select.
  const stackfile::SwarmNodes& nodes;
  /// `index` caches look-ups of the cluster's services, labels and mounts.
  const ClusterIndex& index;
  std::optional<std::size_t> service;  // If the part is a service, it has this index in Cluster::services.
  /// Says why the smallest loss that stops the part does so. Examples are `too_few` (too few tasks or servers are
  /// left), `pinned` (no eligible node is left) and `data` (the data is on the lost nodes).
  application::Cause cause;
  /// The proposals for several parts are tested together. Element i counts the labels that the others have given to
  /// node i, so that this proposal can prefer a different node. The list may be empty.
  const std::vector<int>& claims;

  const model::Cluster& cluster() const { return now.cluster; }
  const model::Topology& topology() const { return now.cluster.topology; }
  int claims_on(model::NodeIndex node) const { return claims.empty() ? 0 : claims[at(node.value())]; }
  /// Returns false if the input describes no nodes, or plans a Swarm without workers. Adding the first worker to such a
  /// plan would drain the managers, and move all their services to that worker.
  bool can_add_workers() const {
    return cluster().has_layout() && (cluster().live || model::count_roles(topology()).worker > 0);
  }
  /// Returns true if the input shows the running tasks, so that the location of their data is known.
  bool tasks_seen() const { return now.cluster.live && now.cluster.live->shows_tasks; }
};

/// A proposal adds its change and its words to `advice`. It returns false if it does not apply.
using Proposal = bool (*)(const ProposalContext& context, Advice& advice);

// service_proposals.cpp defines the following proposals.

/// Lifts the limits of the restart policy, or declares a service that runs once to be a job.
bool let_restart(const ProposalContext& context, Advice& advice);
/// Gives more nodes the label that the service requires.
bool label_more_nodes(const ProposalContext& context, Advice& advice);
/// Removes the constraints that name one node or one place, such as a zone.
bool drop_place_constraints(const ProposalContext& context, Advice& advice);
/// Removes the same constraints, and also those that require other node labels.
bool drop_label_constraints(const ProposalContext& context, Advice& advice);
/// Limits a service, or the member services of a quorum, to one task on each node (max_replicas_per_node).
bool keep_apart(const ProposalContext& context, Advice& advice);
/// Applies keep_apart to a quorum that has exactly as many eligible nodes as members, such as three servers on three
/// labelled nodes. No member can then move to a node that lacks its data.
bool keep_apart_in_place(const ProposalContext& context, Advice& advice);
/// Adds a placement preference that spreads the tasks over the zones.
bool spread_over_zones(const ProposalContext& context, Advice& advice);
/// Constrains a service to the zone or region in which its volume is accessible.
bool keep_near_data(const ProposalContext& context, Advice& advice);

/// Adds a second replica to an HTTP service that a loss interrupts until Swarm restarts it.
bool add_replica(const ProposalContext& context, Advice& advice);

/// Gives nodes the labels that the part requires and that no node has.
bool give_missing_labels(const ProposalContext& context, Advice& advice);

/// Lets drained managers run tasks, for a service without eligible nodes.
bool activate_managers(const ProposalContext& context, Advice& advice);

// quorum_proposals.cpp defines the following proposals.

/// Pins the members of a quorum to separate nodes that are spread over the failure domains.
bool pin_members(const ProposalContext& context, Advice& advice);
/// Relocates the members of a quorum that runs outside the stack.
bool move_outside_members(const ProposalContext& context, Advice& advice);

// layout_proposals.cpp defines the following proposals.

/// Adds nodes in other failure domains than those of the part's nodes.
bool add_node_elsewhere(const ProposalContext& context, Advice& advice);
/// Adds a node in the zone or rack of the part's first node.
bool add_node_beside(const ProposalContext& context, Advice& advice);
/// Adds a node to each of up to three zones or racks, for a part that lacks capacity.
bool add_node_to_each_zone(const ProposalContext& context, Advice& advice);
/// Adds network links between the places that a loss would disconnect.
bool add_links(const ProposalContext& context, Advice& advice);

/// Returns an unused key for the label of the node that has the service's data, such as "shop.db-data". Without the
/// name of the stack, it has those of the folder and the file.
std::string label_for_data(const model::Cluster& cluster, const ClusterIndex& index, const model::Service& service);

/// Pins a service that would restart without its data, together with the other services that use this data: adds to
/// `fix` a label for the node, and a constraint for each that requires it. Returns false if that does not apply.
/// `pins` has the edits of earlier calls, so that all these services get the same one.
bool pin_to_data(const ProposalContext& context, std::map<const DataGroup*, Edit>& pins, Fix& fix);

/// Adds a node in `place` to `edit`, and returns its name. The node resembles those of the pool `like`, and has the
/// labels that `service` requires. `service` may be null.
std::string add_node(const ProposalContext& context, model::PlaceIndex place, const model::Pool& like,
                     const model::Service* service, Edit& edit);

/// Describes the new nodes of the edit: "add a worker: eu-b-worker-1 in eu.b".
std::string new_nodes_words(const model::Topology& topology, const Edit& edit);

/// Returns the nodes that run, or may run, the tasks or servers of the part.
std::vector<model::NodeIndex> nodes_of(const ProposalContext& context);

/// Chooses up to three of the candidates `others` to join the nodes `present`, so that as few failure domains as
/// possible contain the whole group. For example, if `present` is all in one zone, it picks a node outside that zone.
/// Returns at least one node unless either list is empty.
std::vector<model::NodeIndex> furthest_from(const ProposalContext& context,
                                            const std::vector<model::NodeIndex>& present,
                                            const std::vector<model::NodeIndex>& others);

/// Tells the user what else to do for a part that stays weak after all proposals. This advice is not tested, and goes
/// into Fix::rest and related fields.
void add_remaining_advice(const ProposalContext& context, Fix& fix);

/// Returns true if the service mounts Docker's socket and may currently rely on reaching a manager through it.
bool may_need_manager(const ProposalContext& context, const model::Service& service);

/// Sets max_replicas_per_node to 1. The old task counts against that limit, so start-first updates become stop-first.
void limit_to_one_per_node(const model::Service& service, ServiceEdit& edit);

/// Returns true if the part's service is not a job: it publishes a port, has a health check, or is a proxy or a
/// store.
bool keeps_running(const ProposalContext& context);

/// Returns the advice for a service whose data is in no volume that outlives its task.
std::string volume_words(const application::Part& part);

}  // namespace planner::advice
