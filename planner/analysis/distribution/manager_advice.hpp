#pragma once
// Recommends how many managers a Swarm should have and in which zones. Every fix for the managers, in any lint finding
// or report, comes from here. The cluster is either a running Swarm or a spec, the user's TOML description of the nodes
// and services.
#include <set>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/distribution/advice.hpp"
#include "planner/analysis/failure/limits.hpp"

namespace planner::distribution {

/// Docker recommends at most this many managers: https://docs.docker.com/engine/swarm/how-swarm-mode-works/nodes/
constexpr int kMostRecommended = 7;

/// Groups the Swarm's nodes into buckets (nodes of one zone that share all failure domains), and records today's
/// managers. In a spec, a bucket can take any number of managers; in a running Swarm, one for each node that is ready.
BucketedLayout manager_buckets(const model::Cluster& cluster);

/// Returns the nodes that hold data or a member of a replicated system such as etcd, or to which a service is pinned.
/// `application` is the model of where the cluster's services and data are.
std::set<model::NodeIndex> nodes_in_use(const application::Application& application);

/// Returns the current and the best placement of the managers, with the losses that each survives. Among equally good
/// placements, it prefers the one that keeps the managers on the nodes `in_use`. The cluster must be centralized, that
/// is, one Swarm rather than independent hosts.
Advice advise_on_managers(const model::Cluster& cluster, const std::set<model::NodeIndex>& in_use = {});

/// Returns true if advise_on_managers should be called. That is so if the number of managers is even, below three, or
/// above the user's limit (by default kMostRecommended), or if they miss a goal for survival or commit latency. It is
/// also so if the loss of one failure domain ends the quorum, unless that domain has all managers and workers. `quorum`
/// says which losses the managers survive, and `limits` whether they meet the limits on their number and on latency.
bool needs_advice(const model::Cluster& cluster, const quorum::Quorum& quorum, const failure::Limits& limits);

}  // namespace planner::distribution
