#pragma once
// Formulas over things that can be lost, and counts of true formulas, stored as one binary decision diagram.
// minimal_sets.hpp finds the smallest losses that make a formula true. count_distribution.hpp gives the probabilities
// of a count, and the importance of each variable.
#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <vector>

#include "planner/base/graph/number_table.hpp"

namespace planner::graph {

/// The number of a node of a diagram. Equal formulas have the same number.
using Formula = std::uint32_t;
constexpr Formula kNever = 0, kAlways = 1;

/// A node whose value is a number: the sum of the gains on the path that the variables choose. The path ends at kZero,
/// or at kExcluded if the count has no value in that case.
using Count = std::uint32_t;
constexpr Count kZero = kNever, kExcluded = 2;

/// The nodes above ask nothing. All others have this number or a higher one, and lead to lower numbers.
constexpr std::uint32_t kFirstDecision = 3;

/// A node asks about one variable, and leads to nodes that ask about later ones.
struct Decision {
  int variable = std::numeric_limits<int>::max();  // Nodes that ask nothing come after all variables.
  std::uint32_t if_kept = kNever;
  std::uint32_t if_lost = kNever;
  int gain = 0;  // A count grows by this much if the variable is lost.
};

/// Stores each decision once.
class Decisions {
 public:
  Decision operator[](std::uint32_t number) const { return all_[number]; }
  std::size_t size() const { return all_.size(); }
  std::uint32_t number_of(const Decision& decision);

 private:
  std::vector<Decision> all_ = std::vector<Decision>(kFirstDecision);
  std::vector<NumberTable> numbers_;  // by variable
};

struct WeightedFormula {
  Formula formula = kNever;
  int weight = 1;
};

/// The size of a diagram depends on the order of its variables: give neighbouring numbers to things that belong
/// together. Once the steps have run out, all results are meaningless, so ask `has_run_out` at the end.
///
/// A formula without `differ` is monotone: if it is true, it stays true when more is lost.
class DecisionDiagram {
 public:
  /// One step combines two nodes. At most 16 million are allowed.
  explicit DecisionDiagram(std::int64_t steps) : steps_(steps) {}

  /// Variables are numbered from 0.
  Formula lost(int variable);
  Formula both(Formula a, Formula b);
  Formula either(Formula a, Formula b);
  Formula differ(Formula a, Formula b);
  /// Is true if the weights of the true terms add up to `least` or more. It is fastest if the terms are in the order of
  /// their variables.
  Formula at_least(int least, std::span<const WeightedFormula> terms);

  /// Returns the number of true terms. Each must be monotone, and not kAlways. The same order is fastest here.
  Count count(std::span<const Formula> terms);
  /// Returns a count that has no value where `excluded` is true.
  Count unless(Count count, Formula excluded);

  Decision operator[](std::uint32_t number) const { return decisions_[number]; }
  std::int64_t steps_left() const { return steps_; }
  bool has_run_out() const { return steps_ < 0; }

 private:
  /// The operators differ only in the cases that need no decision.
  struct Operator {
    Formula decisive;  // This constant is the result, whatever the other formula is.
    Formula neutral;   // With this constant, the result is the other formula.
    NumberTable results = {};
  };

  /// Has the answers of two nodes to the first variable that either asks about.
  struct Answers {
    Decision left, right;
  };

  Answers answers_of(std::uint32_t a, std::uint32_t b) const;
  std::uint32_t node_of(const Decision& decision);
  Formula combine(Operator& op, Formula a, Formula b);
  Count add(Count count, Formula term, NumberTable& sums);

  Decisions decisions_;
  Operator and_{kNever, kAlways}, or_{kAlways, kNever}, differ_{kExcluded, kNever};
  NumberTable restricted_;
  std::int64_t steps_;
};

}  // namespace planner::graph
