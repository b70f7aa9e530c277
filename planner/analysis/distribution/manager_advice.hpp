#pragma once
// The best layout of the managers. Every fix for the managers, in any finding or report, comes from here.
#include <set>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/distribution/advice.hpp"
#include "planner/analysis/failure/limits.hpp"

namespace planner::distribution {

/// The most managers that Docker recommends: https://docs.docker.com/engine/swarm/how-swarm-mode-works/nodes/
constexpr int kMostRecommended = 7;

/// The seats of the Swarm with today's managers. In a spec a seat can hold any number; in a running Swarm, one on each
/// node that is ready.
Seating manager_seating(const model::Cluster& cluster);

/// The nodes that hold data or a vote of a data quorum, or to which a service is pinned.
std::set<model::NodeIndex> nodes_in_use(const application::Application& application);

/// Needs a centralized layout. Of equally good layouts it takes the one that keeps the managers `in_use`.
Advice advise_on_managers(const model::Cluster& cluster, const std::set<model::NodeIndex>& in_use = {});

/// Whether a finding or a report will ask for advice: there is something wrong with the managers' number or places.
bool needs_advice(const model::Cluster& cluster, const quorum::Quorum& quorum, const failure::Limits& limits);

}  // namespace planner::distribution
