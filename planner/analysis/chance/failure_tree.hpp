#pragma once
// Computes the distribution of simultaneously lost managers. A tree evaluates the nested fallible sets; the states of
// crossing sets are enumerated, most probable first, without those that cannot matter.
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "planner/analysis/chance/fallible_sets.hpp"

namespace planner::chance {

struct TreeNode {
  enum class Kind { nothing, manager, joined, domain };
  Kind kind = Kind::nothing;
  int left = -1;   // manager: its number; otherwise a node
  int right = -1;  // a node, only if joined
  double p = 0;    // manager and domain: its own unavailability
  int weight = 0;  // number of managers inside
  int stage = 0;   // number of crossing sets that must be decided before its numbers are known
  int zone = -1;   // domain: the element of this zone
  bool has_zones = false;
  std::size_t first = 0;  // index of its first number in TreeState::lost
  std::size_t size = 1;   // min(weight, fatal) + 1 numbers; the last one includes all larger losses
};

struct FailureTree {
  int fatal = 1;
  int managers = 0;
  std::vector<TreeNode> nodes;           // children before parents, the root last
  std::vector<std::vector<int>> stages;  // nodes except the root by stage, children before parents
  std::vector<int> node_of_set;          // by set; −1 if not nested
  std::vector<int> node_of_manager;
  std::size_t numbers = 0;  // length of all arrays together
  std::int64_t cost = 0;    // multiplications of one evaluation
};

/// The decided states and the resulting numbers.
struct TreeState {
  enum class Asked : char { either, up, down };
  std::vector<int> gone;     // by element: number of decided sets that took it
  std::vector<Asked> asked;  // by node: required state; for nodes with zones, "down" means that all zones are down
  std::vector<double> lost;  // P(this many managers inside are lost), without the case in `down`
  std::vector<double> down;  // by node with zones: P(all zones inside are down, required states hold)
  std::vector<bool> pinned;  // by node: a node inside must be up
};

struct TreePlan {
  std::span<const FallibleSet> sets;
  std::span<const int> nested;        // indices into `sets`, none empty, the largest first
  std::span<const double> manager_p;  // elements from manager_p.size() on are zones
  std::vector<int> stage_of_element;  // 1 + the last crossing set that contains it; 0 if none does
  int fatal = 1;
};

/// If there are zones, each needs a nested set of the zone and its managers, and every set with the zone must contain
/// all of these.
FailureTree grow_tree(const TreePlan& plan);

/// Returns the initial state: nothing decided, nothing required, no numbers.
TreeState start_state(const FailureTree& tree, std::size_t elements);

/// Computes the numbers of this stage. Those of earlier stages must be known.
void evaluate(const FailureTree& tree, TreeState& state, int stage);

/// Computes the root's numbers. All stages must be known.
void evaluate_root(const FailureTree& tree, TreeState& state);

/// Returns P(`fatal` or more managers lost, required states hold). All stages must be known. Skips the root's numbers
/// if possible.
double fatal_probability(const FailureTree& tree, TreeState& state);

/// Returns P(required states hold). The root's numbers must be known.
double agreeing_probability(const FailureTree& tree, const TreeState& state);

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
