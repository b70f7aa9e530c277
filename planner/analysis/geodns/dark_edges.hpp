#pragma once
// What DNS does with an edge that is up and reaches no home. Its HAProxy still accepts connections, and fails each
// request, so only a health check that asks for a path notices.
#include "planner/analysis/geodns/entrances.hpp"

namespace planner::geodns {

/// True if the check has a path, and no service at the edges answers on its port. Requires [dns].
bool check_reaches_home(const model::Cluster& cluster);

/// The regions that pass the health check after the failure.
Entrances entrances_after(const model::Cluster& cluster, const failure::Failure& failure);

}  // namespace planner::geodns
