#pragma once
// The probability that the quorum is lost at a random moment, and what it depends on. Ignores links: see
// loss_with_links.hpp.
#include <cstdint>
#include <optional>
#include <vector>

#include "planner/analysis/chance/conditioning.hpp"
#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/chance/state_table.hpp"

namespace planner::chance {

struct LossLimits {
  /// If the decision diagram needs more steps than this with all domains, those that cross others are left out of it.
  std::int64_t diagram = 150'000;
  /// These are steps of graph::CountDistribution. Each limit takes about two seconds.
  std::int64_t probability = 2'000'000'000, importances = 1'000'000'000;
};

class ManagerLosses {
 public:
  /// The model must outlive this object.
  explicit ManagerLosses(const LossModel& model, const LossLimits& limits = {});

  /// Is complete unless dozens of domains cross. Returns 0 below 1e-300.
  LossProbability of_quorum();

  /// Returns the probability with one more manager, which is down with the probability `p` whatever else happens. It
  /// replaces the manager `moved`, unless that is −1.
  double with_new_manager(double p, int moved);

  /// Values that differ only by rounding are made equal. Returns nullopt if the steps run out.
  std::optional<Importances> importances();

 private:
  const LossModel& model_;
  LossLimits limits_;
  std::optional<ConditionedCount> lost_;  // It is not set if the table is, or if the steps have run out.
  std::optional<StateTable> table_;
};

LossProbability loss_probability(const LossModel& model, const LossLimits& limits = {});

/// The same if managers failed independently of each other, each as often as it now does for any reason.
LossProbability loss_if_independent(const LossModel& model);

}  // namespace planner::chance
