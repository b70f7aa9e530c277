#pragma once
// Configures Appwrite to store its files, builds and deployments where [storage] says.
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// Adds variables to every service of Appwrite and to the executor of its functions, recognised by image or by existing
/// variables. Keeps what a service sets itself, and adds a note. Never writes keys and secrets: they stay variables of
/// the deploy.
void add_storage_environment(const model::Cluster& cluster, Stack& stack);

}  // namespace planner::stackfile
