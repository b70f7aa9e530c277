// Question: how can a formula be stored so that questions about all its 2^n cases take one pass?
// Idea: ask about the variables in a fixed order, leave out a question whose answers lead to the same node, and store
// equal nodes once. To combine two formulas, ask about the first variable of either, and combine the answers.
//
// Example: "two of a, b and c are lost" has four nodes: a; b if a is kept; b if a is lost; and c, which both share.
//
// Cost: combining takes at most the product of the two sizes, and usually about the size of the result.
// Source: Bryant, Graph-based algorithms for Boolean function manipulation, 1986; Knuth, The Art of Computer
// Programming 4A, 7.1.4.
#include "planner/base/graph/decision_diagram.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::graph {

Formula Decisions::number_of(const Decision& decision) {
  constexpr unsigned kBitsOfNumber = 29;  // the other six bits of the key are for the variable
  assert(decision.variable < kMostVariables && all_.size() < std::size_t{1} << kBitsOfNumber);
  const std::uint64_t key =
      (at(decision.variable) << kBitsOfNumber | decision.if_kept) << kBitsOfNumber | decision.if_lost;
  if (const auto known = numbers_.find(key)) return *known;
  all_.push_back(decision);
  return numbers_.add(key, static_cast<Formula>(all_.size() - 1));
}

Formula DecisionDiagram::lost(int variable) { return decisions_.number_of({variable, kNever, kAlways}); }

Formula DecisionDiagram::both(Formula a, Formula b) { return combine(and_, a, b); }

Formula DecisionDiagram::either(Formula a, Formula b) { return combine(or_, a, b); }

Formula DecisionDiagram::combine(Operator& op, Formula a, Formula b) {
  if (a > b) std::swap(a, b);  // a constant is now in `a`, and both orders share one result
  if (a == op.decisive || b == op.decisive) return op.decisive;
  if (a == kNever || a == kAlways || a == b) return b;
  if (const auto known = op.results.find(key_of_pair(a, b))) return *known;
  if (--steps_ < 0) return kNever;

  const int variable = std::min(decisions_[a].variable, decisions_[b].variable);
  const auto answers_of = [&](Formula formula) {
    return decisions_[formula].variable == variable ? decisions_[formula] : Decision{variable, formula, formula};
  };
  const Decision left = answers_of(a), right = answers_of(b);
  const Formula if_kept = combine(op, left.if_kept, right.if_kept);
  const Formula if_lost = combine(op, left.if_lost, right.if_lost);
  const Formula result = if_kept == if_lost ? if_kept : decisions_.number_of({variable, if_kept, if_lost});
  return op.results.add(key_of_pair(a, b), result);
}

Formula DecisionDiagram::at_least(int least, std::span<const WeightedFormula> terms) {
  if (least <= 0) return kAlways;
  // reaches[sum]: the true terms so far weigh `sum` or more. From the last term on, each new one sits on top.
  std::vector<Formula> reaches(at(least) + 1, kNever);
  reaches[0] = kAlways;
  int weight_to_come = 0;
  for (const WeightedFormula& term : terms) weight_to_come += term.weight;
  for (auto term = terms.rbegin(); term != terms.rend(); ++term) {
    weight_to_come -= term->weight;
    // A smaller sum cannot grow to `least` any more.
    for (int sum = least; sum >= std::max(1, least - weight_to_come); --sum)
      reaches[at(sum)] = either(reaches[at(sum)], both(term->formula, reaches[at(std::max(0, sum - term->weight))]));
  }
  return reaches.back();
}

}  // namespace planner::graph
