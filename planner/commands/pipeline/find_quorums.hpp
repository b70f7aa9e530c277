#pragma once
// The data quorums of a layout whose services are known: checks the declared ones, and adds the assumed and
// the suspected ones.
#include <span>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/layout/declared_quorum.hpp"
#include "planner/input/live/dump.hpp"

namespace planner::pipeline {

/// The errors of `declared` that depend on the services and on the number of their tasks.
std::vector<text::Finding> check_declared_quorums(const model::Cluster& cluster,
                                                  std::span<const layout::QuorumSpec> declared, std::string_view file);

/// `dump` is null for a spec. Recognises no system in a decentralized layout, where each host runs a stack of its own.
/// Also fills in Cluster::roles, and returns the unknown names in `uses` of the spec `file`.
std::vector<text::Finding> add_quorums_and_roles(model::Cluster& cluster, std::string_view file,
                                                 const live::Dump* dump = nullptr);

}  // namespace planner::pipeline
