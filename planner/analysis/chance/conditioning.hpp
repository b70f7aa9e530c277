#pragma once
// Enumerates the states of crossing sets, most probable first, and omits those that cannot matter.
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "planner/analysis/chance/failure_tree.hpp"

namespace planner::chance {

/// The largest omitted share of a result. A double has four more digits.
constexpr double kNegligibleShare = 1e-12;

/// A model split into the tree of nested sets and the crossing sets.
struct SplitModel {
  FailureTree tree;
  std::vector<FallibleSet> crossing;  // decided in this order
  int elements = 0;
  std::vector<std::vector<double>> reach;  // [k][j]: at least P(j or more managers lost by the tree and the crossing
                                           // sets from k on), j ≤ fatal
  std::int64_t cost = 0;                   // steps needed to build it; not built if over the limit
};

/// `sets` must be distinct and not empty, and contain only managers.
SplitModel split_model(std::span<const FallibleSet> sets, const std::vector<bool>& wanted,
                       std::span<const double> manager_p, int fatal, std::int64_t steps);

/// One step is one multiplication.
struct Exploration {
  double threshold = 0;                            // branches that can add no more than this are omitted
  int more_lost = 0;                               // managers that may be lost in addition
  std::int64_t steps = 0;                          // remaining steps; below 0 all further branches are omitted
  std::function<void(double mass)> fatal_already;  // called if the decided sets alone lose the quorum
  std::function<void(double mass)> decided;        // called if all sets are decided; the tree is then evaluated
  std::function<void(double mass, std::size_t decided, int lost)> left_out;
};

/// `state` must come from start_state. Afterwards it is unchanged except for the numbers.
void explore(const SplitModel& model, TreeState& state, Exploration& exploration);

/// Returns the next threshold after a round that omitted this share of the result; 0 for the last round.
double lower_threshold(double threshold, double share);

}  // namespace planner::chance
