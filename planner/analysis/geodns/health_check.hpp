#pragma once
// Says whether a service answers the health check of DNS, and how the check can notice an edge without a home.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::geodns {

/// Returns true if the health check of [dns] asks for a port that no service publishes.
bool check_is_unanswered(const model::Cluster& cluster);

/// Returns true if DNS drops the load balancers that are down. If all fail the check, it drops none.
bool fails_over(const model::Cluster& cluster);

/// Returns the advice that makes the health check fail at an edge without a home.
std::string fix_of_health_check(const model::Cluster& cluster);

}  // namespace planner::geodns
