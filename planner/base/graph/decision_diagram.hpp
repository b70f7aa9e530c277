#pragma once
// Formulas of "and" and "or" over things that can be lost, stored as one binary decision diagram. They have no "not",
// so a formula that is true stays true if more is lost. minimal_sets.hpp finds the smallest losses that make one true.
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "planner/base/graph/number_table.hpp"

namespace planner::graph {

/// The number of a node of a diagram. Equal formulas have the same number.
using Formula = std::uint32_t;
constexpr Formula kNever = 0, kAlways = 1;

/// Variables are numbered from 0, so that a set of them fits into one word.
constexpr int kMostVariables = 64;

/// A node asks about one variable, and leads to nodes that ask about later ones.
struct Decision {
  int variable = kMostVariables;  // kNever and kAlways ask nothing, and come after all variables
  Formula if_kept = kNever;
  Formula if_lost = kNever;
};

/// Stores each decision once.
class Decisions {
 public:
  Decision operator[](Formula number) const { return all_[number]; }
  std::size_t size() const { return all_.size(); }
  Formula number_of(const Decision& decision);

 private:
  std::vector<Decision> all_ = std::vector<Decision>(2);
  NumberTable numbers_;
};

struct WeightedFormula {
  Formula formula = kNever;
  int weight = 1;
};

/// The size of a diagram depends on the order of its variables: give neighbouring numbers to things that belong
/// together. Once the steps have run out, all results are meaningless, so ask `has_run_out` at the end.
class DecisionDiagram {
 public:
  /// One step combines two nodes.
  explicit DecisionDiagram(std::int64_t steps) : steps_(steps) {}

  Formula lost(int variable);
  Formula both(Formula a, Formula b);
  Formula either(Formula a, Formula b);
  /// Is true if the weights of the true terms add up to `least` or more. It is fastest if the terms are in the order of
  /// their variables.
  Formula at_least(int least, std::span<const WeightedFormula> terms);

  Decision operator[](Formula formula) const { return decisions_[formula]; }
  std::int64_t steps_left() const { return steps_; }
  bool has_run_out() const { return steps_ < 0; }

 private:
  /// "And" and "or" differ only in the constant that decides the result alone.
  struct Operator {
    Formula decisive;
    NumberTable results = {};
  };

  Formula combine(Operator& op, Formula a, Formula b);

  Decisions decisions_;
  Operator and_{kNever}, or_{kAlways};
  std::int64_t steps_;
};

}  // namespace planner::graph
