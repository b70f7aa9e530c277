// Question: which sets of losses make a formula true, and have no member to spare?
// Model: a family of sets is a diagram too. Its node divides the sets into those without the variable (`if_kept`) and
// those with it (`if_lost`). A variable that a path does not ask about is not in that set.
//
// Idea: a minimal set without the first variable is a minimal set of the formula's `if_kept`. One with it is a minimal
// set of `if_lost` that does not make `if_kept` true, because the variable would be unnecessary then. The count is the
// number of paths. To list in order, each node knows its first set, so a queue always opens the branch with the next.
//
// Example: "a is lost, or b and c are". With a kept, {b, c} is minimal. With a lost, the empty set is, and it does not
// make "b and c" true. That gives {a} and {b, c}.
//
// Cost: at most the nodes of the family times those of the formula. Listing takes one step for each variable of a set.
// Source: Rauzy, New algorithms for fault trees analysis, 1993; Minato, Zero-suppressed BDDs, 1993.
#include "planner/base/graph/minimal_sets.hpp"

#include <algorithm>
#include <bit>
#include <queue>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::graph {
namespace {

using Family = Formula;
constexpr Family kNoSet = kNever, kOnlyEmptySet = kAlways;

class FamilyFinder {
 public:
  FamilyFinder(const DecisionDiagram& diagram, int variables)
      : diagram_(diagram), variables_(variables), steps_(diagram.steps_left()) {}

  /// Returns the minimal sets of up to `within` variables.
  Family minimal(Formula formula, int within) {
    if (formula == kNever || within < 0) return kNoSet;
    if (formula == kAlways) return kOnlyEmptySet;
    const auto [variable, if_kept, if_lost, no_gain] = diagram_[formula];
    within = std::min(within, variables_ - variable);  // all limits that exclude nothing share one result
    const std::uint64_t key = key_of_pair(formula, static_cast<std::uint32_t>(within));
    if (const auto known = minimal_.find(key)) return *known;
    if (--steps_ < 0) return kNoSet;
    const Family without = minimal(if_kept, within);
    const Family with = not_enough_for(if_kept, minimal(if_lost, within - 1));
    return minimal_.add(key, family_of({variable, without, with}));
  }

  const Decisions& families() const { return families_; }
  bool has_run_out() const { return steps_ < 0; }

 private:
  Family family_of(const Decision& decision) {
    return decision.if_lost == kNoSet ? decision.if_kept : families_.number_of(decision);
  }

  /// Returns the sets whose loss leaves the formula false.
  Family not_enough_for(Formula formula, Family sets) {
    const auto [variable, without, with, no_gain] = families_[sets];
    // No set has a variable before the family's first.
    while (diagram_[formula].variable < variable) formula = diagram_[formula].if_kept;
    if (formula == kAlways || sets == kNoSet) return kNoSet;
    if (formula == kNever) return sets;
    const std::uint64_t key = key_of_pair(formula, sets);
    if (const auto known = not_enough_.find(key)) return *known;
    if (--steps_ < 0) return kNoSet;
    const Decision asked =
        diagram_[formula].variable == variable ? diagram_[formula] : Decision{variable, formula, formula};
    const Family left =
        family_of({variable, not_enough_for(asked.if_kept, without), not_enough_for(asked.if_lost, with)});
    return not_enough_.add(key, left);
  }

  const DecisionDiagram& diagram_;
  int variables_;
  std::int64_t steps_;
  Decisions families_;
  NumberTable minimal_, not_enough_;
};

/// Rank 0 is the highest bit, so of two sets of one size the larger number comes first.
using RankSet = std::uint64_t;

RankSet set_of_rank(int rank) { return RankSet{1} << at(kMostVariables - 1 - rank); }

bool is_listed_before(RankSet a, RankSet b) { return std::pair(std::popcount(a), b) < std::pair(std::popcount(b), a); }

std::vector<int> ranks_in(RankSet set) {
  std::vector<int> ranks;
  for (int rank = 0; rank < kMostVariables; ++rank)
    if ((set & set_of_rank(rank)) != 0) ranks.push_back(rank);
  return ranks;
}

struct FamilySummary {
  std::uint64_t count = 0;
  RankSet first = 0;
};

/// Returns a summary for each node. A node has a higher number than those that it leads to.
std::vector<FamilySummary> summaries_of(const Decisions& families, std::span<const int> rank_of_variable) {
  std::vector<FamilySummary> summaries(kFirstDecision);
  summaries[kOnlyEmptySet].count = 1;
  for (Family family = kFirstDecision; family < families.size(); ++family) {
    const Decision decision = families[family];
    const FamilySummary without = summaries[decision.if_kept], with = summaries[decision.if_lost];
    RankSet first = with.first | set_of_rank(rank_of_variable[at(decision.variable)]);
    if (without.count > 0 && is_listed_before(without.first, first)) first = without.first;
    summaries.push_back({without.count + with.count, first});
  }
  return summaries;
}

/// The sets of `rest`, each together with `chosen`.
struct OpenBranch {
  RankSet chosen = 0;
  Family rest = kNoSet;
};

}  // namespace

std::optional<MinimalSets> minimal_sets(const DecisionDiagram& diagram, Formula formula,
                                        std::span<const int> rank_of_variable, int within, std::size_t listed) {
  FamilyFinder finder(diagram, static_cast<int>(rank_of_variable.size()));
  const Family all = finder.minimal(formula, within);
  if (finder.has_run_out()) return std::nullopt;
  const std::vector<FamilySummary> summaries = summaries_of(finder.families(), rank_of_variable);

  const auto comes_later = [&](const OpenBranch& a, const OpenBranch& b) {
    return is_listed_before(b.chosen | summaries[b.rest].first, a.chosen | summaries[a.rest].first);
  };
  std::priority_queue<OpenBranch, std::vector<OpenBranch>, decltype(comes_later)> open(comes_later);
  if (all != kNoSet) open.push({0, all});
  MinimalSets sets{summaries[all].count, {}};
  while (!open.empty() && sets.first.size() < listed) {
    const OpenBranch branch = open.top();
    open.pop();
    if (branch.rest == kOnlyEmptySet) {
      sets.first.push_back(ranks_in(branch.chosen));
      continue;
    }
    const auto [variable, without, with, no_gain] = finder.families()[branch.rest];
    if (without != kNoSet) open.push({branch.chosen, without});
    open.push({branch.chosen | set_of_rank(rank_of_variable[at(variable)]), with});
  }
  return sets;
}

}  // namespace planner::graph
