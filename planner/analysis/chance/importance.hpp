#pragma once
// The Birnbaum importance of domains, managers and other sets.
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/chance/loss_model.hpp"

namespace planner::chance {

/// About a second at worst.
constexpr std::int64_t kImportanceSteps = 2'000'000'000;

/// P(quorum lost | it is down) − P(quorum lost | it does not fail). The exact value lies between birnbaum and birnbaum
/// + error_bound, except for rounding (relative error about 1e-14).
struct Importance {
  double birnbaum = 0;
  double error_bound = 0;
  bool complete = false;  // error_bound is at most 1e-12 of birnbaum
};

struct Importances {
  std::vector<Importance> domains;   // in the order of the model
  std::vector<Importance> managers;  // each manager by itself, not its domains
  std::vector<Importance> sets;      // in the order of the argument `sets`
};

/// `sets` are further sets of managers (sorted) that are not domains of the model and never fail by themselves.
Importances birnbaum_importance(const LossModel& model, std::span<const std::vector<int>> sets = {},
                                std::int64_t steps = kImportanceSteps);

}  // namespace planner::chance
