#pragma once
// How long clients may go on asking a region whose load balancers are down.
#include "planner/base/model/data_plane.hpp"

namespace planner::layout {

/// Seconds at worst, with the slowest of the providers that the spec names: until the checks notice, then the TTL.
double failover_time(const model::Dns& dns);

/// The same with this provider: "route53".
double failover_time(const model::Dns& dns, std::string_view provider);

}  // namespace planner::layout
