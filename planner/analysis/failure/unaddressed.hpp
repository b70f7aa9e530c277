#pragma once
// Tasks that find a node and get no address on one of their networks.
#include <vector>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/failure/forecast.hpp"

namespace planner::failure {

/// Networks that lack addresses after the failure. Fewer tasks of the services on them run than the forecast has: its
/// counts of running tasks are corrected, those of single zones are not.
std::vector<capacity::Bottleneck> withhold_addresses(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                     const Failure& failure, Forecast& forecast);

}  // namespace planner::failure
