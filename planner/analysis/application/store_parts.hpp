#pragma once
// The parts for [database] and [storage]. Both add the hosts that they need to `application`.
#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

Part database_part(const model::Cluster& cluster, Application& application);
Part storage_part(const model::Cluster& cluster, Application& application);

}  // namespace planner::application
