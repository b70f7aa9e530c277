// Question: how can a formula be stored so that questions about all its 2^n cases take one pass?
// Idea: ask about the variables in a fixed order, leave out a question whose answers lead to the same node, and store
// equal nodes once. To combine two formulas, ask about the first variable of either, and combine the answers.
//
// "At least k of n" needs a node for each variable and each number so far, which makes 250,000 nodes for 1,000
// managers. A count keeps that number out of the nodes: its arcs say how much it grows, so n nodes are enough.
//
// Example: "two of a, b and c are lost" has four nodes: a; b if a is kept; b if a is lost; and c, which both share.
// The count of a, b and c has three: both arcs of each lead to the next, and one of them has the gain 1.
//
// Cost: combining takes at most the product of the two sizes, and usually about the size of the result.
// Source: Bryant, Graph-based algorithms for Boolean function manipulation, 1986; Knuth, The Art of Computer
// Programming 4A, 7.1.4; for counts, Lai and Sastry, Edge-valued binary decision diagrams, 1992.
#include "planner/base/graph/decision_diagram.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::graph {

std::uint32_t Decisions::number_of(const Decision& decision) {
  constexpr unsigned kBitsOfNumber = 24, kBitsOfGain = 64 - 2 * kBitsOfNumber;
  assert(decision.gain < 1 << kBitsOfGain && all_.size() < std::size_t{1} << kBitsOfNumber);
  if (numbers_.size() <= at(decision.variable)) numbers_.resize(at(decision.variable) + 1);
  NumberTable& numbers = numbers_[at(decision.variable)];
  const std::uint64_t key = (at(decision.gain) << kBitsOfNumber | decision.if_kept) << kBitsOfNumber | decision.if_lost;
  if (const auto known = numbers.find(key)) return *known;
  all_.push_back(decision);
  return numbers.add(key, static_cast<std::uint32_t>(all_.size() - 1));
}

std::uint32_t DecisionDiagram::node_of(const Decision& decision) {
  return decision.if_kept == decision.if_lost && decision.gain == 0 ? decision.if_kept : decisions_.number_of(decision);
}

DecisionDiagram::Answers DecisionDiagram::answers_of(std::uint32_t a, std::uint32_t b) const {
  const Decision left = decisions_[a], right = decisions_[b];
  const int variable = std::min(left.variable, right.variable);
  return {left.variable == variable ? left : Decision{variable, a, a},
          right.variable == variable ? right : Decision{variable, b, b}};
}

Formula DecisionDiagram::lost(int variable) { return node_of({variable, kNever, kAlways}); }

Formula DecisionDiagram::both(Formula a, Formula b) { return combine(and_, a, b); }

Formula DecisionDiagram::either(Formula a, Formula b) { return combine(or_, a, b); }

Formula DecisionDiagram::differ(Formula a, Formula b) { return combine(differ_, a, b); }

Formula DecisionDiagram::combine(Operator& op, Formula a, Formula b) {
  if (a > b) std::swap(a, b);  // Both orders share one result.
  if (a == b) return &op == &differ_ ? kNever : a;
  if (a == op.decisive || b == op.decisive) return op.decisive;
  if (a == op.neutral) return b;
  if (const auto known = op.results.find(key_of_pair(a, b))) return *known;
  if (--steps_ < 0) return kNever;

  const auto [left, right] = answers_of(a, b);
  const Formula if_kept = combine(op, left.if_kept, right.if_kept);
  const Formula if_lost = combine(op, left.if_lost, right.if_lost);
  return op.results.add(key_of_pair(a, b), node_of({left.variable, if_kept, if_lost}));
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

Count DecisionDiagram::count(std::span<const Formula> terms) {
  Count sum = kZero;
  for (auto term = terms.rbegin(); term != terms.rend() && !has_run_out(); ++term) {
    NumberTable sums;  // The next term meets other nodes, so the results are not kept for it.
    sum = add(sum, *term, sums);
  }
  return sum;
}

/// A monotone term becomes true only by a loss, so only the arc `if_lost` needs a gain.
Count DecisionDiagram::add(Count count, Formula term, NumberTable& sums) {
  assert(term != kAlways);
  if (term == kNever) return count;
  if (const auto known = sums.find(key_of_pair(term, count))) return *known;
  if (--steps_ < 0) return kZero;

  const auto [left, right] = answers_of(count, term);
  const bool becomes_true = right.if_lost == kAlways;
  const Count if_kept = add(left.if_kept, right.if_kept, sums);
  const Count if_lost = becomes_true ? left.if_lost : add(left.if_lost, right.if_lost, sums);
  const int gain = left.gain + (becomes_true ? 1 : 0);
  return sums.add(key_of_pair(term, count), node_of({left.variable, if_kept, if_lost, gain}));
}

Count DecisionDiagram::unless(Count count, Formula excluded) {
  if (excluded == kNever) return count;
  if (excluded == kAlways) return kExcluded;
  if (const auto known = restricted_.find(key_of_pair(excluded, count))) return *known;
  if (--steps_ < 0) return kZero;

  const auto [left, right] = answers_of(count, excluded);
  const Count if_kept = unless(left.if_kept, right.if_kept);
  const Count if_lost = unless(left.if_lost, right.if_lost);
  return restricted_.add(key_of_pair(excluded, count), node_of({left.variable, if_kept, if_lost, left.gain}));
}

}  // namespace planner::graph
