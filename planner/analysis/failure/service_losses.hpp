#pragma once
// Predicts what the worst loss of each level does to the services.
#include <string>
#include <vector>

#include "planner/analysis/failure/forecast.hpp"

namespace planner::failure {

struct ServiceLoss {
  std::string level;
  std::string id;  // of the domain or node that is lost
  Forecast forecast;
};

/// Returns one loss for each level with two or more domains that run tasks, in the order of Topology::levels. Domains
/// in `crowded`, after whose loss not every task has a place, are the worst; then those that stop most services
/// completely; then those with most tasks. Returns nothing if the spec has no services or the plan is decentralized.
std::vector<ServiceLoss> worst_service_losses(const model::Cluster& cluster, const stackfile::Stack& stack,
                                              const std::vector<std::string>& crowded);

}  // namespace planner::failure
