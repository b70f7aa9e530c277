// Question: how probable is it that `fatal` or more managers are down at a random moment?
// Model: loss_model.hpp: managers and domains fail independently; a domain takes all managers inside with it.
//
// Idea: domains with the same managers become one that fails if either does. Nested domains form a tree of sums and
// products (failure_tree.cpp). Crossing ones are conditioned on (conditioning.cpp), with a threshold that falls until
// the omitted share is at most 1e-12 of the sum or the steps run out.
//
// If independent: each manager has the rate 1 − Π(1 − p) over itself and the domains around it, computed step by step
// as a + b(1 − a) to avoid cancellation. Then a tree without domains gives the tail of the Poisson binomial
// distribution.
//
// Example: four managers in zones {0,1}, {2,3} with p = 0.001, managers 0.01, majority 3, fatal = 2. A single zone is
// fatal. The answer is 2.59e-3, or 7.14e-4 if each manager failed by itself with 0.01099.
//
// Cost: O(managers · fatal) without crossing domains, up to 2^s times that with s of them.
// Source: as named in failure_tree.cpp and conditioning.cpp.
#include "planner/analysis/chance/loss_probability.hpp"

#include <vector>

#include "planner/analysis/chance/failure_tree.hpp"
#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

struct Effort {
  double threshold;
  std::int64_t steps;
};

LossProbability add_up(const SplitModel& model, TreeState& state, Effort& round) {
  LossProbability loss;
  Exploration exploration;
  exploration.threshold = round.threshold;
  exploration.steps = round.steps;
  exploration.fatal_already = [&](double mass) { loss.probability += mass; };
  exploration.decided = [&](double mass) { loss.probability += mass * fatal_probability(model.tree, state); };
  exploration.left_out = [&](double mass, std::size_t decided, int lost) {
    loss.error_bound += mass * model.reach[decided][at(model.tree.fatal - lost)];
  };
  explore(model, state, exploration);
  round.steps = exploration.steps;
  loss.complete = loss.error_bound <= kNegligibleShare * loss.probability;
  return loss;
}

}  // namespace

LossProbability loss_probability(const LossModel& model, std::int64_t steps) {
  DistinctSets distinct;
  for (const FallibleDomain& domain : model.domains)
    if (domain.p > 0 && !domain.managers.empty()) add_set(distinct, domain.managers, domain.p);
  const std::vector<bool> wanted(distinct.sets.size(), true);
  const SplitModel split = split_model(distinct.sets, wanted, model.manager_p, model.fatal, steps);
  if (split.cost > steps) return {0, 1, false};
  TreeState state = start_state(split.tree, model.manager_p.size());
  LossProbability best{0, 1, false};
  Effort round{1e-17 * split.reach[0][at(model.fatal)], steps};
  for (;;) {
    const LossProbability loss = add_up(split, state, round);
    if (loss.complete || loss.error_bound <= best.error_bound) best = loss;
    if (best.complete || round.steps < 0 || round.threshold <= 0) return best;
    const double share = loss.probability > 0 ? loss.error_bound / loss.probability : 1;
    round.threshold = lower_threshold(round.threshold, share);
  }
}

LossProbability loss_if_independent(const LossModel& model, std::int64_t steps) {
  LossModel alone{model.fatal, model.manager_p, {}};
  for (const FallibleDomain& domain : model.domains)
    for (const int manager : domain.managers) {
      double& p = alone.manager_p[at(manager)];
      p = either_fails(p, domain.p);
    }
  return loss_probability(alone, steps);
}

}  // namespace planner::chance
