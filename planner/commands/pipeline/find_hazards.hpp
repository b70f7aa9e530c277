#pragma once
// Lets the judge of the application know what the rules know.
#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/rules/facts.hpp"

namespace planner::pipeline {

/// Sets Cluster::hazards. `stack` is that of the cluster; it is too large to copy, so it is borrowed and given back.
void find_hazards(model::Cluster& cluster, stackfile::Stack& stack, const model::InputFiles& inputs);

/// The same for planned stops, which also spare a service that seems not to work.
void find_hazards_of_stops(model::Cluster& cluster, stackfile::Stack& stack, const model::InputFiles& inputs);

/// What the rules on running services find in those of the cluster, wherever these were read.
std::vector<text::Finding> findings_after_deploy(const model::Cluster& cluster);

/// Adds those on tasks that are pending, which need Facts::capacity and Facts::dump. A simulation counts such tasks
/// itself.
void add_hazards_of_tasks(rules::Facts& facts);

}  // namespace planner::pipeline
