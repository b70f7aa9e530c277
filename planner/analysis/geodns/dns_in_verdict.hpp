#pragma once
// Adds DNS and the edges to the model of the application, so that the ingress stops if some clients get no answer.
#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::geodns {

/// Returns the result of failure::find_application, with the paths of the clients in its entry.
application::Application find_application(const model::Cluster& cluster, const stackfile::Stack& stack);

}  // namespace planner::geodns
