// Compares formulas of a decision diagram, and their minimal sets, with all subsets.
#include "planner/base/graph/minimal_sets.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <numeric>
#include <random>

#include "planner/base/text/index.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::minimal_sets_test {
namespace {

using Sets = std::vector<std::vector<int>>;
constexpr std::int64_t kEnoughSteps = 1'000'000;

int below(std::mt19937& random, int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); }

/// Has a formula twice: in the diagram, and as a function of the lost variables, with one bit for each.
struct Twin {
  graph::Formula formula;
  std::function<bool(unsigned)> holds;
};

/// Weighted votes of up to five terms include "and" and "or".
Twin random_formula(std::mt19937& random, graph::DecisionDiagram& diagram, int variables, int depth) {
  if (depth == 0) {
    const int variable = below(random, variables);
    return {diagram.lost(variable), [variable](unsigned lost) { return (lost >> variable & 1U) != 0; }};
  }
  std::vector<Twin> twins;
  std::vector<graph::WeightedFormula> terms;
  int total = 0;
  for (int more = below(random, 5); more >= 0; --more) {
    twins.push_back(random_formula(random, diagram, variables, depth - 1));
    terms.push_back({twins.back().formula, 1 + below(random, 4)});
    total += terms.back().weight;
  }
  const int least = below(random, 20) == 0 ? below(random, 2) * (total + 1) : 1 + below(random, total);
  return {diagram.at_least(least, terms), [=](unsigned lost) {
            int sum = 0;
            for (std::size_t i = 0; i < terms.size(); ++i) sum += twins[i].holds(lost) ? terms[i].weight : 0;
            return sum >= least;
          }};
}

Sets brute_sets(const Twin& twin, const std::vector<int>& ranks, int within) {
  Sets sets;
  for (unsigned lost = 0; lost < 1U << ranks.size(); ++lost) {
    bool minimal = twin.holds(lost);
    std::vector<int> set;
    for (unsigned variable = 0; variable < ranks.size() && minimal; ++variable) {
      if ((lost >> variable & 1U) == 0) continue;
      set.push_back(ranks[variable]);
      minimal = !twin.holds(lost ^ 1U << variable);
    }
    std::ranges::sort(set);
    if (minimal && std::ssize(set) <= within) sets.push_back(set);
  }
  std::ranges::sort(sets, {}, [](const std::vector<int>& set) { return std::pair(set.size(), set); });
  return sets;
}

std::vector<int> ranks_in_order(int variables) {
  std::vector<int> ranks(at(variables));
  std::iota(ranks.begin(), ranks.end(), 0);
  return ranks;
}

std::optional<graph::MinimalSets> any_of(int least, int variables, std::int64_t steps = kEnoughSteps) {
  graph::DecisionDiagram diagram(steps);
  std::vector<graph::WeightedFormula> terms(at(variables));
  for (int variable = 0; variable < variables; ++variable) terms[at(variable)].formula = diagram.lost(variable);
  const graph::Formula formula = diagram.at_least(least, terms);
  return graph::minimal_sets(diagram, formula, ranks_in_order(variables), variables, 100);
}

}  // namespace

TEST_CASE("the minimal sets of random formulas equal brute force, in count and order") {
  std::mt19937 random(101);
  std::size_t all = 0;
  for (int round = 0; round < test::cases(600); ++round) {
    CAPTURE(round);
    std::vector<int> ranks = ranks_in_order(1 + below(random, 10));
    std::ranges::shuffle(ranks, random);
    const auto variables = static_cast<int>(ranks.size());
    graph::DecisionDiagram diagram(kEnoughSteps);
    const Twin twin = random_formula(random, diagram, variables, 1 + round % 3);
    const int within = round % 2 == 0 ? variables : below(random, variables + 2);
    Sets expected = brute_sets(twin, ranks, within);
    all += expected.size();
    const auto found = graph::minimal_sets(diagram, twin.formula, ranks, within, 8);
    REQUIRE(found);
    CHECK(found->count == expected.size());
    expected.resize(std::min<std::size_t>(expected.size(), 8));
    CHECK(found->first == expected);
  }
  CHECK(all > 600);
}

TEST_CASE("any k of n variables give the binomial coefficient of minimal sets") {
  CHECK(any_of(12, 23)->count == 1'352'078);
  CHECK(any_of(32, 64)->count == 1'832'624'140'942'590'534);
  CHECK(any_of(1, 64)->first.back() == std::vector{63});
}

TEST_CASE("a diagram whose steps run out gives no answer, and never a wrong one") {
  int stopped = 0;
  for (std::int64_t steps = 0; steps < 200; ++steps) {
    const auto found = any_of(5, 8, steps);
    if (found) CHECK(found->count == 56);
    if (!found) ++stopped;
  }
  CHECK(stopped > 20);
  CHECK(stopped < 200);
}

}  // namespace planner::test::minimal_sets_test
