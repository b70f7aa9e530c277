#pragma once
// Reads probabilities from a count of lost managers whose diagram may lack some domains, by trying their states.
#include <cstdint>
#include <optional>
#include <vector>

#include "planner/analysis/chance/loss_model.hpp"
#include "planner/base/graph/count_distribution.hpp"

namespace planner::chance {

/// Both lists have indices into LossModel::domains.
struct DomainSplit {
  std::vector<int> nested;    // Any two of them are disjoint, or one contains the other.
  std::vector<int> crossing;  // all others, the largest average loss first
};

DomainSplit split_domains(const LossModel& model);

struct ConditionedCount {
  graph::CountDistribution lost;  // the number of managers that are down while the `crossing` domains are up
  std::vector<double> p;          // by variable
  std::vector<int> variable_of_manager;
  std::vector<int> variable_of_domain;  // −1: it is crossing, or has no managers
  std::vector<int> crossing;            // usually empty
};

/// Returns the probability that `least` or more managers are down. `steps` are those of graph::CountDistribution.
LossProbability chance_of_losing(const LossModel& model, ConditionedCount& count, int least, std::int64_t steps);

/// Returns nullopt if the steps run out. With crossing domains, an importance may be wrong by a negligible share of the
/// probability of a loss while that domain or manager is down.
std::optional<Importances> importances_of(const LossModel& model, ConditionedCount& count, std::int64_t steps);

}  // namespace planner::chance
