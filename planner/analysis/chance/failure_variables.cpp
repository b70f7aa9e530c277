#include "planner/analysis/chance/failure_variables.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::chance {

FailureVariables::FailureVariables(const LossModel& model, std::vector<int> included, std::int64_t steps)
    : diagram(steps),
      variable_of_manager(model.manager_p.size(), -1),
      variable_of_domain(model.domains.size(), -1),
      model_(model),
      around_manager_(model.manager_p.size()) {
  std::ranges::stable_sort(included, std::greater<>(), [&](int domain) {
    return std::pair(model.domains[at(domain)].managers.size(), model.domains[at(domain)].parts.size());
  });
  for (const int domain : included) {
    for (const int manager : model.domains[at(domain)].managers) around_manager_[at(manager)].push_back(domain);
    for (const int part : model.domains[at(domain)].parts) {
      around_part_.resize(std::max(around_part_.size(), at(part) + 1));
      around_part_[at(part)].push_back(domain);
    }
  }
}

graph::Formula FailureVariables::fails(double probability) {
  p.push_back(probability);
  return diagram.lost(static_cast<int>(p.size()) - 1);
}

graph::Formula FailureVariables::any_fails(const std::vector<int>& domains) {
  std::vector<int> variables;
  for (const int domain : domains) {
    if (variable_of_domain[at(domain)] < 0) {
      variable_of_domain[at(domain)] = static_cast<int>(p.size());
      p.push_back(model_.domains[at(domain)].p);
    }
    variables.push_back(variable_of_domain[at(domain)]);
  }
  std::ranges::sort(variables, std::greater<>());  // Each one then sits on top of the others, which takes one step.
  graph::Formula any = graph::kNever;
  for (const int variable : variables) any = diagram.either(diagram.lost(variable), any);
  return any;
}

graph::Formula FailureVariables::manager_is_down(int manager) {
  const graph::Formula with_domain = any_fails(around_manager_[at(manager)]);
  variable_of_manager[at(manager)] = static_cast<int>(p.size());
  return diagram.either(with_domain, fails(model_.manager_p[at(manager)]));
}

graph::Formula FailureVariables::part_is_down(int part) {
  return at(part) < around_part_.size() ? any_fails(around_part_[at(part)]) : graph::kNever;
}

}  // namespace planner::chance
