// Question: how probable is each value of a count, and how much does each variable matter for reaching a value?
//
// Idea: from the last variable to the first, each node mixes the chances of its two arcs:
//     rest(node) = (1 − p) · rest(if_kept) + p · (gain + rest(if_lost))
// Nothing is subtracted but p from 1, so a result of 1e-30 has as many correct digits as one of 0.3.
//
// A second pass, from the first variable on, gives the chances of arriving at each node with each count so far. The
// importance of a variable sums over its nodes: arriving there, times the chance of reaching the value through
// `if_lost`, minus the same through `if_kept`. If the two are nearly equal, that subtraction would leave no correct
// digit. The pass then follows both arcs together until they meet, and adds the cases in which only one has enough.
//
// Example: the count of a and b, with p = 0.1 each. rest(b) = 0.9, 0.1, and rest(a) = 0.81, 0.18, 0.01. For reaching 2,
// the importance of a is 0.1 − 0.
//
// Cost: nodes × values for each pass.
// Source: Rauzy, New algorithms for fault trees analysis, 1993; Dutuit and Rauzy, Efficient algorithms to assess
// component and gate importance in fault tree analysis, 2001.
#include "planner/base/graph/count_distribution.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <tuple>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::graph {
namespace {

constexpr std::int64_t kMostKeptChances = 40'000'000;
constexpr std::int64_t kStepsOfNode = 8;    // to begin a node, whatever the number of its chances
constexpr std::int64_t kStepsOfPair = 200;  // to find a pair of nodes in a map, and to make room for its chances
/// A difference is used if it is at least this share of the larger number. It then loses about one digit.
constexpr double kSafeShare = 1.0 / 16;

/// Returns the nodes that the count leads to, with the last variable first. The constants keep their places.
std::vector<Count> nodes_below(const DecisionDiagram& diagram, Count count) {
  std::vector<bool> is_reached(std::max(count + 1, kFirstDecision), false);
  std::vector<Count> nodes{kNever, kAlways, kExcluded};
  is_reached[count] = true;
  for (Count node = count; node >= kFirstDecision; --node) {
    if (!is_reached[node]) continue;
    nodes.push_back(node);
    is_reached[diagram[node].if_kept] = is_reached[diagram[node].if_lost] = true;
  }
  std::ranges::stable_sort(nodes, std::greater<>(), [&](Count node) { return diagram[node].variable; });
  return nodes;
}

}  // namespace

double chance_of_at_least(int least, const Chances& chances) {
  return std::accumulate(chances.begin() + std::clamp<std::ptrdiff_t>(least, 0, std::ssize(chances)), chances.end(),
                         0.0);
}

void add_chances(Chances& sum, const Chances& chances, double weight, int gain, int last) {
  if (weight == 0 || chances.empty()) return;
  const std::size_t size = std::min(chances.size() + at(gain), at(last) + 1);
  if (sum.size() < size) sum.resize(size, 0);
  const std::size_t below_last = std::min(chances.size(), at(std::max(0, last - gain)));
  auto next = sum.begin() + std::min(gain, last);
  for (const double chance : std::span(chances).first(below_last)) *next++ += weight * chance;
  if (below_last < chances.size()) sum[at(last)] += weight * chance_of_at_least(last - gain, chances);
}

CountDistribution::CountDistribution(const DecisionDiagram& diagram, Count count, int last) : last_(last) {
  std::vector<std::uint32_t> index_of(std::max(count + 1, kFirstDecision), 0);
  std::vector<int> largest_value;
  for (const Count number : nodes_below(diagram, count)) {
    const Decision asked = diagram[number];
    const Decision decision{asked.variable, index_of[asked.if_kept], index_of[asked.if_lost], asked.gain};
    index_of[number] = static_cast<std::uint32_t>(nodes_.size());
    nodes_.push_back({decision});
    largest_value.push_back(0);
    largest_value.back() = std::max(largest_value[decision.if_kept], largest_value[decision.if_lost] + decision.gain);
    nodes_[decision.if_kept].last_reader = nodes_[decision.if_lost].last_reader = nodes_.size() - 1;
    cost_ += kStepsOfNode + std::min(largest_value.back(), last) + 1;
  }
  root_ = index_of[count];
}

bool CountDistribution::keeps_all_chances() const { return cost_ <= kMostKeptChances; }

const Chances& CountDistribution::evaluate(std::span<const double> p) {
  nodes_[kZero].rest = {1};
  for (std::size_t index = kFirstDecision; index < nodes_.size(); ++index) {
    const auto [variable, if_kept, if_lost, gain] = nodes_[index].decision;
    Chances& rest = nodes_[index].rest;
    rest.clear();
    add_chances(rest, nodes_[if_lost].rest, p[at(variable)], gain, last_);
    add_chances(rest, nodes_[if_kept].rest, 1 - p[at(variable)], 0, last_);
    if (keeps_all_chances()) continue;
    for (const std::uint32_t child : {if_kept, if_lost})
      if (nodes_[child].last_reader == index) nodes_[child].rest = Chances();
  }
  return nodes_[root_].rest;
}

/// Its chances are those of the count so far. They end below `least`, because no variable matters from there on.
class CountDistribution::ImportancePass {
 public:
  ImportancePass(const std::vector<Node>& nodes, std::span<const double> p, int least, std::int64_t& steps)
      : nodes_(nodes), p_(p), least_(least), steps_(steps), arriving_(nodes.size()) {}

  std::vector<double> run(std::size_t root) {
    std::vector<double> importances(p_.size(), 0);
    arriving_[root] = {1};
    for (std::size_t end = nodes_.size(); end > kFirstDecision && steps_ >= 0;) {
      const int variable = nodes_[end - 1].decision.variable;
      std::size_t first = end;
      while (nodes_[first - 1].decision.variable == variable) --first;
      importances[at(variable)] = importance_at(first, end);
      while (end > first) pass_on(--end);
    }
    return importances;
  }

 private:
  /// The two nodes are reached after the same answers, but for the one variable that is judged.
  struct Pair {
    int variable;  // the first that either asks about
    std::uint32_t kept, lost;
    int lead;  // The count so far is larger by this much on the way to `lost`.

    bool operator<(const Pair& other) const {
      return std::tie(variable, kept, lost, lead) < std::tie(other.variable, other.kept, other.lost, other.lead);
    }
  };

  void add_arriving(Chances& sum, const Chances& before, double weight, int gain) const {
    add_chances(sum, before, weight, gain, least_);
    if (std::ssize(sum) > least_) sum.pop_back();
  }

  void pass_on(std::size_t index) {
    const auto [variable, if_kept, if_lost, gain] = nodes_[index].decision;
    const Chances before = std::move(arriving_[index]);
    add_arriving(arriving_[if_lost], before, p_[at(variable)], gain);
    add_arriving(arriving_[if_kept], before, 1 - p_[at(variable)], 0);
  }

  /// Returns the chance that the count so far and its `rest` add up to `least` or more.
  static double chance_of_sum(const Chances& before, const Chances& rest, int least) {
    double chance = 0, enough = chance_of_at_least(least + 1, rest);
    for (int so_far = 0; so_far < std::ssize(before); ++so_far) {
      const int needed = least - so_far;
      if (needed >= 0 && needed < std::ssize(rest)) enough += rest[at(needed)];
      chance += before[at(so_far)] * enough;
    }
    return chance;
  }

  /// The nodes from `first` to before `end` are those of one variable.
  double importance_at(std::size_t first, std::size_t end) {
    double if_lost = 0, if_kept = 0;
    for (std::size_t index = first; index < end; ++index) {
      const Decision& decision = nodes_[index].decision;
      if_lost += chance_of_sum(arriving_[index], nodes_[decision.if_lost].rest, least_ - decision.gain);
      if_kept += chance_of_sum(arriving_[index], nodes_[decision.if_kept].rest, least_);
    }
    if (if_lost - if_kept >= kSafeShare * if_lost) return if_lost - if_kept;

    for (std::size_t index = first; index < end; ++index) {
      const Decision& decision = nodes_[index].decision;
      reach(decision.if_kept, decision.if_lost, decision.gain, arriving_[index], 1, 0);
    }
    return follow_pairs();
  }

  void reach(std::uint32_t kept, std::uint32_t lost, int lead, const Chances& before, double weight, int gain) {
    if (weight == 0 || before.empty() || (kept == lost && lead == 0)) return;
    steps_ -= kStepsOfPair + std::ssize(before);
    const int variable = std::min(nodes_[kept].decision.variable, nodes_[lost].decision.variable);
    add_arriving(pairs_[{variable, kept, lost, lead}], before, weight, gain);
  }

  /// Returns the chance that the count is below `least`, and that `lead` more would reach it.
  double chance_of_difference(const Chances& before, const Chances& rest, int lead) {
    steps_ -= std::ssize(before) * lead;
    double chance = 0;
    for (int so_far = 0; so_far < std::ssize(before); ++so_far) {
      const int end = std::min(least_ - so_far, static_cast<int>(rest.size()));
      for (int value = std::max(0, least_ - so_far - lead); value < end; ++value)
        chance += before[at(so_far)] * rest[at(value)];
    }
    return chance;
  }

  double follow_pairs() {
    double importance = 0;
    while (!pairs_.empty() && steps_ >= 0) {
      const auto next = pairs_.extract(pairs_.begin());
      const auto [variable, kept, lost, lead] = next.key();
      const Chances& before = next.mapped();
      if (kept == lost) {
        importance += chance_of_difference(before, nodes_[kept].rest, lead);
        continue;
      }
      const auto answers_of = [&, asked = variable](std::uint32_t node) {
        return nodes_[node].decision.variable == asked ? nodes_[node].decision : Decision{asked, node, node};
      };
      const Decision a = answers_of(kept), b = answers_of(lost);
      reach(a.if_kept, b.if_kept, lead, before, 1 - p_[at(variable)], 0);
      reach(a.if_lost, b.if_lost, lead + b.gain - a.gain, before, p_[at(variable)], a.gain);
    }
    return importance;
  }

  const std::vector<Node>& nodes_;
  std::span<const double> p_;
  int least_;
  std::int64_t& steps_;
  std::vector<Chances> arriving_;  // by node
  std::map<Pair, Chances> pairs_;
};

std::optional<std::vector<double>> CountDistribution::importances(std::span<const double> p, int least,
                                                                  std::int64_t& steps) {
  constexpr std::int64_t kPasses = 5;  // one for the rest, and two each for arriving and for the sums
  steps -= kPasses * cost_;
  if (!keeps_all_chances() || steps < 0) return std::nullopt;
  evaluate(p);
  std::vector<double> found = ImportancePass(nodes_, p, least, steps).run(root_);
  return steps < 0 ? std::nullopt : std::optional(std::move(found));
}

}  // namespace planner::graph
