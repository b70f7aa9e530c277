#pragma once
// Finds the data quorums among the services of a Swarm. A data quorum is a group of services or tasks that replicate
// each other, of which a certain number must be up, such as an etcd cluster. The user can declare quorums in the spec,
// the TOML file that describes the Swarm. An undeclared quorum is "recognised" if the settings show a known product,
// such as etcd with ETCD_INITIAL_CLUSTER. It is only "suspected" if the product is unknown, as with three services that
// share an unknown image and name each other. A Cluster is the model of the whole Swarm, with its nodes and services.
#include <span>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/layout/declared_quorum.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::pipeline {

/// Checks `declared`, the quorums as parsed from the spec named `file`, against the services and their numbers of
/// tasks, and returns the errors.
std::vector<text::Finding> check_declared_quorums(const model::Cluster& cluster,
                                                  std::span<const layout::QuorumSpec> declared, std::string_view file);

/// Adds the recognised and the suspected quorums to Cluster::quorums, which must already hold the spec's quorums. Also
/// fills in Cluster::roles, which says which services use which. Returns an error for each unknown name under `uses` in
/// the spec `file`. `dump` is Docker's output about the running Swarm from which `cluster` was built, and is null if
/// the input is a spec. No quorum is recognised if the spec is decentralized, meaning that each host runs its own copy
/// of the stack.
std::vector<text::Finding> add_quorums_and_roles(model::Cluster& cluster, std::string_view file,
                                                 live::Swarm* dump = nullptr);

/// Beside [stacks], a spec still names the services of its own stack without a prefix. This adds it.
void use_names_of_stacks(model::Cluster& cluster);

}  // namespace planner::pipeline
