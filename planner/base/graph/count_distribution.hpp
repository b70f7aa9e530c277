#pragma once
// The probabilities of a count in a decision diagram, and the importance of its variables. The variables are lost
// independently of each other. `p` has the probability of each loss, by variable.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "planner/base/graph/decision_diagram.hpp"

namespace planner::graph {

/// Has a probability for each value of a count, from 0 on. Values beyond its end have the probability 0.
using Chances = std::vector<double>;

/// Returns the probability of `least` or more.
double chance_of_at_least(int least, const Chances& chances);

/// Adds `weight` times the chances of a count that is larger by `gain`. `sum` ends with `last`, which stands for all
/// larger values too.
void add_chances(Chances& sum, const Chances& chances, double weight, int gain, int last);

class CountDistribution {
 public:
  /// Copies the nodes of the count. Values above `last` are not told apart from it.
  CountDistribution(const DecisionDiagram& diagram, Count count, int last);

  /// One call of `evaluate` takes this many steps. A step computes one probability.
  std::int64_t cost() const { return cost_; }

  /// The result is valid until the next call.
  const Chances& evaluate(std::span<const double> p);

  /// Returns the Birnbaum importance of each variable for "the count is `least` or more": its probability if the
  /// variable is lost, minus that if it is kept. `least` is from 1 to `last`, and the count excludes nothing. Takes
  /// what it needs from `steps`. Returns nullopt if they run out, or if the nodes have over 40 million chances.
  std::optional<std::vector<double>> importances(std::span<const double> p, int least, std::int64_t& steps);

 private:
  struct Node {
    Decision decision;            // Its arcs are indices into `nodes_`.
    std::size_t last_reader = 0;  // No node with a higher index leads here.
    Chances rest = {};            // The count grows by this much from here on.
  };

  class ImportancePass;

  bool keeps_all_chances() const;

  std::vector<Node> nodes_;  // The last variable comes first, so the root is at the end.
  std::size_t root_ = 0;
  int last_;
  std::int64_t cost_ = 0;
};

}  // namespace planner::graph
