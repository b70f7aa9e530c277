// Question: how probable is it that `fatal` or more managers are down at a random moment?
// Model: loss_model.hpp. A manager is down if it fails, or a domain around it does.
//
// Idea: a decision diagram counts the managers that are down, and graph/count_distribution.cpp reads the probability
// and the importances from it. For nested domains, it has one node for each domain and manager. Each domain that
// crosses others can double it, so two methods take over where a dozen or more do:
// - state_table.cpp for up to 23 managers, however many domains there are;
// - conditioning.cpp for more managers. It keeps the nested domains in the diagram, and tries the states of the others.
//
// Example: four managers in zones {0,1}, {2,3} with p = 0.001, managers 0.01, majority 3, fatal = 2. A single zone is
// fatal. The answer is 2.59e-3, or 7.14e-4 if each manager failed by itself with 0.01099.
//
// Cost: managers × fatal without crossing domains, and up to 2^s times that with s of them.
#include "planner/analysis/chance/loss_probability.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <span>
#include <utility>

#include "planner/analysis/chance/failure_variables.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/index.hpp"

namespace planner::chance {
namespace {

constexpr std::int64_t kStepsOfNestedDiagram = 2'000'000;
constexpr std::size_t kFewCrossing = 12;  // Conditioning decides this many domains in milliseconds.

/// Returns the managers in the order of the tree, so that those of each nested domain follow each other.
std::vector<int> managers_in_order(const LossModel& model, std::vector<int> nested) {
  std::ranges::stable_sort(nested, std::greater<>(),
                           [&](int domain) { return model.domains[at(domain)].managers.size(); });
  std::vector<std::vector<int>> path(model.manager_p.size());  // the first manager of each domain around it
  for (const int domain : nested)
    for (const int manager : model.domains[at(domain)].managers)
      path[at(manager)].push_back(model.domains[at(domain)].managers.front());
  std::vector<int> managers(model.manager_p.size());
  std::iota(managers.begin(), managers.end(), 0);
  for (const int manager : managers) path[at(manager)].push_back(manager);
  std::ranges::sort(managers, {}, [&](int manager) -> const std::vector<int>& { return path[at(manager)]; });
  return managers;
}

/// Counts the managers that are down. The last variable is a further manager for with_new_manager, which until then
/// never fails. Returns nullopt if the steps run out.
std::optional<ConditionedCount> count_lost(const LossModel& model, std::span<const int> managers, DomainSplit split,
                                           std::int64_t steps) {
  FailureVariables variables(model, std::move(split.nested), steps);
  std::vector<graph::Formula> is_down;
  for (const int manager : managers) is_down.push_back(variables.manager_is_down(manager));
  is_down.push_back(variables.fails(0));
  const graph::Count lost = variables.diagram.count(is_down);
  if (variables.diagram.has_run_out()) return std::nullopt;
  return ConditionedCount{graph::CountDistribution(variables.diagram, lost, model.fatal + 1), std::move(variables.p),
                          std::move(variables.variable_of_manager), std::move(variables.variable_of_domain),
                          std::move(split.crossing)};
}

/// Equal positions in the layout are summed in different orders, and their order in a report should not depend on that.
void equalize(Importances& importances) {
  std::vector<double*> values;
  for (std::vector<double>* some : {&importances.domains, &importances.managers})
    for (double& value : *some) values.push_back(&value);
  std::ranges::sort(values, std::greater<>(), [](const double* value) { return *value; });
  for (std::size_t i = 1; i < values.size(); ++i)
    if (*values[i] >= *values[i - 1] * (1 - kNegligibleShare / 2)) *values[i] = *values[i - 1];
}

}  // namespace

ManagerLosses::ManagerLosses(const LossModel& model, const LossLimits& limits) : model_(model), limits_(limits) {
  DomainSplit all{std::vector<int>(model.domains.size()), {}};
  std::iota(all.nested.begin(), all.nested.end(), 0);
  DomainSplit split = split_domains(model);
  const std::vector<int> managers = managers_in_order(model, split.nested);
  lost_ = count_lost(model, managers, std::move(all), limits.diagram);
  if (lost_) return;

  const auto can_fail = [](const FallibleDomain& domain) { return domain.p > 0; };
  if (at(std::ranges::count_if(split.crossing, can_fail, [&](int i) { return model.domains[at(i)]; })) > kFewCrossing)
    table_ = tabulate(model);
  if (!table_) lost_ = count_lost(model, managers, std::move(split), kStepsOfNestedDiagram);
}

LossProbability ManagerLosses::of_quorum() {
  if (table_) return {loss_in(*table_, model_.fatal), 0, true};
  return lost_ ? chance_of_losing(model_, *lost_, model_.fatal, limits_.probability) : LossProbability{0, 1, false};
}

double ManagerLosses::with_new_manager(double p, int moved) {
  const int managers = static_cast<int>(model_.manager_p.size()) + (moved < 0 ? 1 : 0);
  const int fatal = managers - quorum::majority_of(managers) + 1;
  if (table_) return loss_in(*table_, fatal, moved, p);
  if (!lost_) return 1;

  // The diagram stays the same: a manager that has moved is always down, and one more must be lost instead.
  const std::vector<double> before = lost_->p;
  lost_->p.back() = p;
  if (moved >= 0) lost_->p[at(lost_->variable_of_manager[at(moved)])] = 1;
  const LossProbability loss = chance_of_losing(model_, *lost_, moved < 0 ? fatal : fatal + 1, limits_.probability);
  lost_->p = before;
  return loss.complete ? loss.probability : std::min(1.0, loss.probability + loss.error_bound);
}

std::optional<Importances> ManagerLosses::importances() {
  std::optional<Importances> found;
  if (table_) found = importance_in(*table_, model_);
  if (lost_) found = importances_of(model_, *lost_, limits_.importances);
  if (found) equalize(*found);
  return found;
}

LossProbability loss_probability(const LossModel& model, const LossLimits& limits) {
  return ManagerLosses(model, limits).of_quorum();
}

LossProbability loss_if_independent(const LossModel& model) {
  LossModel alone{model.fatal, model.manager_p, {}};
  for (const FallibleDomain& domain : model.domains)
    for (const int manager : domain.managers) {
      double& p = alone.manager_p[at(manager)];
      p = either_fails(p, domain.p);
    }
  return loss_probability(alone);
}

}  // namespace planner::chance
