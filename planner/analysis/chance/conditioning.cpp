// Question: how probable is a loss if some fallible sets overlap others without nesting?
// Model: each of the s crossing sets is up or down. When all are decided, the rest is nested and the tree gives the
// answer. The mass of a branch is the product of p or 1 − p of the decided sets.
//
// Idea: depth-first, the more probable state first. A branch is closed
// - when the sets that are down contain `fatal` managers or more: its whole mass counts;
// - when it can add less than the threshold: it is left out, and an upper bound of its share is reported.
// The bound comes from a precomputed table. It counts a lost manager once for each set that takes it. Then the losses
// of the tree and of each undecided set are independent numbers. Their sum is at least the real loss, so mass · P(sum ≥
// fatal − already lost) is an upper bound, and a tight one if failures are rare.
// Sets are decided in the order of their average loss, so that the most frequent decisions change few nodes.
// The caller lowers the threshold until the omitted share is negligible. The work grows geometrically, so the last
// round costs more than all others together.
//
// Example: zones {0,1}, {2,3} and a provider {1,2} across, fatal = 2. Provider up (mass 1 − p): the tree decides.
// Provider down: 1 and 2 are lost, which is fatal, so the whole mass p counts.
//
// Cost: at worst 2^s evaluations, each only of the nodes that the last decision changes.
// Source: the factoring theorem (Shannon's expansion); truncation by mass as in fault tree tools, with a reported bound
// for the rest.
#include <algorithm>
#include <utility>

#include "planner/analysis/chance/failure_tree.hpp"
#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

// Computed from the tree without decided sets, and from each crossing set as if it did not overlap others.
std::vector<std::vector<double>> reach_of(const SplitModel& model) {
  const std::size_t fatal = at(model.tree.fatal);
  if (model.crossing.empty()) return {std::vector<double>(fatal + 1, 1)};
  TreeState state = start_state(model.tree, at(model.elements));
  for (int stage = 0; stage < static_cast<int>(model.tree.stages.size()); ++stage) evaluate(model.tree, state, stage);
  evaluate_root(model.tree, state);
  const TreeNode& root = model.tree.nodes.back();
  std::vector<double> exactly(fatal + 1, 0);
  std::copy_n(&state.lost[root.first], root.size, exactly.begin());
  std::vector<std::vector<double>> reach(model.crossing.size() + 1);
  for (std::size_t k = model.crossing.size() + 1; k-- > 0;) {
    if (k < model.crossing.size()) {
      const FallibleSet& set = model.crossing[k];
      std::vector<double> next(fatal + 1, 0);
      for (std::size_t j = 0; j <= fatal; ++j) {
        next[j] += (1 - set.p) * exactly[j];
        next[std::min(fatal, j + set.elements.size())] += set.p * exactly[j];
      }
      exactly = std::move(next);
    }
    reach[k] = exactly;
    for (std::size_t j = fatal; j-- > 0;) reach[k][j] += reach[k][j + 1];
  }
  return reach;
}

struct Walk {
  const SplitModel& model;
  TreeState& state;
  Exploration& exploration;
  std::vector<std::int64_t> cost_of_stage = {};
};

int set_gone(Walk& walk, const FallibleSet& set) {
  int more = 0;
  for (const int element : set.elements)
    if (walk.state.gone[at(element)]++ == 0) ++more;
  walk.exploration.steps -= static_cast<std::int64_t>(set.elements.size());
  return more;
}

void set_back(Walk& walk, const FallibleSet& set) {
  for (const int element : set.elements) --walk.state.gone[at(element)];
}

void decide(Walk& walk, std::size_t decided, int lost, double mass) {
  Exploration& exploration = walk.exploration;
  const int fatal = walk.model.tree.fatal;
  if (lost >= fatal) return exploration.fatal_already(mass);
  const int needed = std::max(0, fatal - lost - exploration.more_lost);
  const double most = mass * walk.model.reach[decided][at(needed)];
  if (most <= exploration.threshold || exploration.steps < 0) return exploration.left_out(mass, decided, lost);
  evaluate(walk.model.tree, walk.state, static_cast<int>(decided));
  exploration.steps -= walk.cost_of_stage[decided];
  if (decided == walk.model.crossing.size()) return exploration.decided(mass);
  const FallibleSet& set = walk.model.crossing[decided];
  for (const bool down : {set.p > 0.5, set.p <= 0.5}) {
    const int more = down ? set_gone(walk, set) : 0;
    decide(walk, decided + 1, lost + more, mass * (down ? set.p : 1 - set.p));
    if (down) set_back(walk, set);
  }
}

}  // namespace

SplitModel split_model(std::span<const FallibleSet> sets, const std::vector<bool>& wanted,
                       std::span<const double> manager_p, int fatal, std::int64_t steps) {
  SplitModel model;
  model.elements = static_cast<int>(manager_p.size());
  const NestedSplit split = split_nested(sets, model.elements, wanted);
  TreePlan plan{sets, split.nested, manager_p, std::vector<int>(manager_p.size(), 0), fatal};
  for (const int set : split.crossing) {
    model.crossing.push_back(sets[at(set)]);
    for (const int element : sets[at(set)].elements)
      plan.stage_of_element[at(element)] = static_cast<int>(model.crossing.size());
  }
  model.tree = grow_tree(plan);
  // Stored numbers count as extra steps, which keeps memory below 200 MB.
  const auto kept = static_cast<std::int64_t>(model.tree.numbers + (model.crossing.size() + 1) * (at(fatal) + 1));
  model.cost = model.tree.cost + 64 * kept;
  if (model.cost <= steps) model.reach = reach_of(model);
  return model;
}

void explore(const SplitModel& model, TreeState& state, Exploration& exploration) {
  Walk walk{model, state, exploration};
  for (std::size_t stage = 0; stage <= model.crossing.size(); ++stage) {
    std::int64_t cost = 8;
    if (stage < model.tree.stages.size())
      for (const int node : model.tree.stages[stage]) {
        const TreeNode& it = model.tree.nodes[at(node)];
        const bool joined = it.kind == TreeNode::Kind::joined;
        cost += 8 + static_cast<std::int64_t>(
                        joined ? model.tree.nodes[at(it.left)].size * model.tree.nodes[at(it.right)].size : it.size);
      }
    walk.cost_of_stage.push_back(cost);
  }
  decide(walk, 0, 0, 1);
}

double lower_threshold(double threshold, double share) {
  if (threshold < 1e-300) return 0;
  return threshold * std::clamp(0.5 * kNegligibleShare / share, 1e-3, 0.1);
}

}  // namespace planner::chance
