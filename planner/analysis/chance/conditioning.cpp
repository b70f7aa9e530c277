// Question: how probable is a loss if too many domains cross for one diagram?
// Model: each of the s crossing domains is up or down. A manager in one that is down fails for certain, so the same
// diagram serves all 2^s states, with other probabilities. The mass of a state is the product of p or 1 − p of each.
//
// Idea: decide the domains depth-first. A branch ends
// - if the domains that are down have enough managers alone: its whole mass counts;
// - if it can add less than a threshold: it is left out, and an upper bound of its share is reported.
// The bound counts a manager once for each domain that takes it. The losses in the diagram and those of the undecided
// domains are then independent, and their sum is at least the real loss. The threshold falls until the share that is
// left out is negligible. The work grows geometrically, so the last round costs more than all others together.
//
// Example: zones {0,1}, {2,3} and a provider {1,2} across, fatal = 2. While the provider is up, the diagram answers.
// While it is down, 1 and 2 are lost, which is fatal, so its whole p counts.
//
// Cost: at worst 2^s passes over the diagram.
// Source: the factoring theorem (Shannon's expansion), with truncation as in tools for fault trees.
#include "planner/analysis/chance/conditioning.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

/// The first round leaves out branches below this share of the result's upper bound.
constexpr double kFirstShare = 1e-17;

class StateWalk {
 public:
  /// Is called with the mass of a state, and with the probabilities of the variables in it.
  using Visit = std::function<void(double mass, const std::vector<double>& p)>;

  struct Result {
    double fatal = 0;     // The crossing domains take enough managers alone with this probability.
    double left_out = 0;  // The branches that were left out can add at most this much.
  };

  /// The quorum is lost with `least` managers. The bounds assume that `further` ones may be lost in addition.
  StateWalk(const LossModel& model, ConditionedCount& count, int least, int further, std::int64_t& steps)
      : count_(count),
        least_(least),
        further_(further),
        steps_(steps),
        p_(count.p),
        losses_(model.manager_p.size(), 0) {
    for (const int domain : count.crossing)
      if (model.domains[at(domain)].p > 0) crossing_.push_back(&model.domains[at(domain)]);
    bounds_.resize(crossing_.size() + 1);
    bounds_.back() = count.lost.evaluate(p_);
    for (std::size_t i = crossing_.size(); i-- > 0;) {
      const FallibleDomain& domain = *crossing_[i];
      graph::add_chances(bounds_[i], bounds_[i + 1], 1 - domain.p, 0, least);
      graph::add_chances(bounds_[i], bounds_[i + 1], domain.p, static_cast<int>(domain.managers.size()), least);
    }
  }

  /// Returns an upper bound of the chance of a loss, once `decided` domains have taken `lost` managers.
  double bound(std::size_t decided, int lost) const {
    return graph::chance_of_at_least(least_ - further_ - lost, bounds_[decided]);
  }

  bool is_taken(std::size_t manager) const { return losses_[manager] > 0; }

  Result run(double threshold, const Visit& visit) {
    Result result;
    decide({threshold, visit, result}, 0, 0, 1);
    return result;
  }

 private:
  struct Round {
    double threshold;
    const Visit& visit;
    Result& result;
  };

  /// Returns the number of managers whose state changes.
  int take(const FallibleDomain& domain, int by) {
    int changed = 0;
    for (const int manager : domain.managers) {
      const bool was_taken = is_taken(at(manager));
      losses_[at(manager)] += by;
      if (was_taken == is_taken(at(manager))) continue;
      const std::size_t variable = at(count_.variable_of_manager[at(manager)]);
      p_[variable] = was_taken ? count_.p[variable] : 1;
      ++changed;
    }
    return changed;
  }

  void decide(const Round& round, std::size_t decided, int lost, double mass) {
    steps_ -= least_;
    if (lost >= least_) {
      round.result.fatal += mass;
    } else if (const double most = mass * bound(decided, lost); most <= round.threshold || steps_ < 0) {
      round.result.left_out += most;
    } else if (decided == crossing_.size()) {
      round.visit(mass, p_);
    } else {
      const FallibleDomain& domain = *crossing_[decided];
      decide(round, decided + 1, lost, mass * (1 - domain.p));
      decide(round, decided + 1, lost + take(domain, 1), mass * domain.p);
      take(domain, -1);
    }
  }

  const ConditionedCount& count_;
  int least_, further_;
  std::int64_t& steps_;
  std::vector<const FallibleDomain*> crossing_;
  std::vector<graph::Chances> bounds_;  // by the number of decided domains
  std::vector<double> p_;
  std::vector<int> losses_;  // by manager: this many of the decided domains take it
};

LossProbability add_up_states(const LossModel& model, ConditionedCount& count, int least, std::int64_t& steps) {
  StateWalk walk(model, count, least, 0, steps);
  LossProbability best{0, 1, false};
  for (double threshold = kFirstShare * walk.bound(0, 0); !best.complete && steps >= 0;) {
    double sum = 0;
    const StateWalk::Result ends = walk.run(threshold, [&](double mass, const std::vector<double>& p) {
      steps -= count.lost.cost();
      sum += mass * graph::chance_of_at_least(least, count.lost.evaluate(p));
    });
    sum += ends.fatal;
    const double allowed = kNegligibleShare * sum;
    if (ends.left_out <= best.error_bound) best = {sum, ends.left_out, ends.left_out <= allowed};
    if (!best.complete) threshold *= std::clamp(0.5 * allowed / ends.left_out, 1e-3, 0.1);
  }
  return best;
}

/// Two domains cross if they share a manager, and neither contains the other. Returns those that cross each domain.
std::vector<std::vector<int>> crossings_of(const LossModel& model) {
  std::vector<std::vector<int>> around(model.manager_p.size()), crossings(model.domains.size());
  for (int index = 0; index < std::ssize(model.domains); ++index) {
    const std::vector<int>& managers = model.domains[at(index)].managers;
    std::map<int, std::size_t> shared;
    for (const int manager : managers) {
      for (const int earlier : around[at(manager)]) ++shared[earlier];
      around[at(manager)].push_back(index);
    }
    for (const auto& [other, common] : shared) {
      if (common == std::min(managers.size(), model.domains[at(other)].managers.size())) continue;
      crossings[at(index)].push_back(other);
      crossings[at(other)].push_back(index);
    }
  }
  return crossings;
}

}  // namespace

/// Every choice gives the same results, and only the work differs. A crossing domain that never fails costs nothing,
/// so the others are nested first. Of these, it is better to leave out one provider than the six zones that it crosses.
DomainSplit split_domains(const LossModel& model) {
  const std::vector<std::vector<int>> crossings = crossings_of(model);
  const auto can_fail = [&](int index) { return model.domains[at(index)].p > 0; };
  std::vector<std::tuple<bool, std::ptrdiff_t, int>> order;
  for (int index = 0; index < std::ssize(model.domains); ++index)
    order.emplace_back(!can_fail(index), std::ranges::count_if(crossings[at(index)], can_fail), index);
  std::ranges::sort(order);

  DomainSplit split;
  std::vector<bool> is_nested(model.domains.size(), false);
  for (const auto& [never_fails, crossed, index] : order) {
    is_nested[at(index)] = std::ranges::none_of(crossings[at(index)], [&](int other) { return is_nested[at(other)]; });
    (is_nested[at(index)] ? split.nested : split.crossing).push_back(index);
  }
  std::ranges::stable_sort(split.crossing, std::greater<>(), [&](int index) {
    return model.domains[at(index)].p * static_cast<double>(model.domains[at(index)].managers.size());
  });
  return split;
}

LossProbability chance_of_losing(const LossModel& model, ConditionedCount& count, int least, std::int64_t steps) {
  if (!count.crossing.empty()) return add_up_states(model, count, least, steps);
  if (count.lost.cost() > steps) return {0, 1, false};
  return {graph::chance_of_at_least(least, count.lost.evaluate(count.p)), 0, true};
}

std::optional<Importances> importances_of(const LossModel& model, ConditionedCount& count, std::int64_t steps) {
  Importances sums{std::vector<double>(model.domains.size(), 0), std::vector<double>(model.manager_p.size(), 0)};
  bool is_complete = true;
  const auto chance_if = [&](int domain, double p) {
    LossModel changed = model;
    changed.domains[at(domain)].p = p;
    const LossProbability loss = add_up_states(changed, count, model.fatal, steps);
    is_complete = is_complete && loss.complete;
    return loss.probability;
  };
  // The domain whose importance is asked may take all managers. So a state is only left out if it is improbable itself.
  const double threshold =
      count.crossing.empty() ? 0 : kFirstShare * add_up_states(model, count, model.fatal, steps).probability;
  StateWalk walk(model, count, model.fatal, model.fatal, steps);
  walk.run(threshold, [&](double mass, const std::vector<double>& p) {
    const std::optional<std::vector<double>> found = count.lost.importances(p, model.fatal, steps);
    is_complete = is_complete && found;
    if (!found) return;
    for (std::size_t domain = 0; domain < sums.domains.size(); ++domain)
      if (const int variable = count.variable_of_domain[domain]; variable >= 0)
        sums.domains[domain] += mass * (*found)[at(variable)];
    for (std::size_t manager = 0; manager < sums.managers.size(); ++manager)
      if (!walk.is_taken(manager)) sums.managers[manager] += mass * (*found)[at(count.variable_of_manager[manager])];
  });
  for (const int domain : count.crossing)
    if (steps >= 0) sums.domains[at(domain)] = std::max(0.0, chance_if(domain, 1) - chance_if(domain, 0));
  return is_complete && steps >= 0 ? std::optional(std::move(sums)) : std::nullopt;
}

}  // namespace planner::chance
