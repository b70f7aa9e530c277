// Cut sets of disjoint and nested domains are counted (counting.cpp), and only those that are shown are listed
// (listing.cpp). For overlapping domains a search finds them (overlap.cpp). The counting cannot limit the size of the
// sets, so a decision diagram answers for disjoint domains if there is such a limit.
#include "planner/analysis/quorum/levels.hpp"

#include <algorithm>
#include <functional>
#include <numeric>

#include "planner/analysis/quorum/patterns.hpp"
#include "planner/base/graph/minimal_sets.hpp"
#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

constexpr int kMostRows = 64;

CutSets cut_sets(std::optional<int> smallest, Count count, Listing listing) {
  if (listing.complete) count = {std::to_string(listing.sets.size()), true};
  const bool truncated = !listing.complete && !is_exactly(count, listing.sets.size());
  if (!count.exact) count.decimal = std::to_string(std::max<std::size_t>(listing.sets.size(), smallest ? 1 : 0));
  return {smallest, std::move(count), std::move(listing.sets), truncated, std::nullopt};
}

// Returns the smallest number of domains whose loss is fatal. `weights` must start with the heaviest.
std::optional<int> fewest_fatal(std::span<const int> weights, int fatal) {
  int lost = 0;
  for (std::size_t i = 0; i < weights.size(); ++i) {
    lost += weights[i];
    if (lost >= fatal) return static_cast<int>(i) + 1;
  }
  return std::nullopt;
}

std::vector<int> weights_of(std::span<const Domain> domains) {
  std::vector<int> weights;
  for (const Domain& domain : domains) weights.push_back(domain.weight());
  std::ranges::sort(weights, std::greater<>());
  return weights;
}

// Returns the numbers of lost domains that get a row.
std::vector<int> rows_up_to(int last) {
  std::vector<int> rows;
  for (int k = 1; k <= last; ++k)
    if (last <= kMostRows || k <= kMostRows - 2 || k > last - 2) rows.push_back(k);
  return rows;
}

Count at_least_one(Count count) {
  if (!count.exact) count.decimal = "1";
  return count;
}

std::vector<LossOfSome> losses_of_disjoint(const std::vector<int>& weights, int total, std::optional<int> smallest,
                                           Voters voters, const Limits& limits) {
  std::vector<LossOfSome> losses;
  const int without = total - static_cast<int>(weights.size());
  for (const int k : rows_up_to(smallest.value_or(total))) {
    const auto heaviest = std::min(static_cast<std::ptrdiff_t>(k), std::ssize(weights));
    const auto lightest = std::clamp(static_cast<std::ptrdiff_t>(k) - without, std::ptrdiff_t{0}, std::ssize(weights));
    LossOfSome row;
    row.lost = k;
    row.least_left = voters.up - std::accumulate(weights.begin(), weights.begin() + heaviest, 0);
    row.most_left = voters.up - std::accumulate(weights.end() - lightest, weights.end(), 0);
    if (k == smallest) row.fatal = at_least_one(count_first_fatal(weights, k, voters.fatal(), limits.counting));
    row.total = at_least_one(choose(total, k, limits.counting));
    losses.push_back(std::move(row));
  }
  return losses;
}

std::vector<LossOfSome> losses_of_overlapping(const LevelDomains& level, const CutSearch& search, Voters voters,
                                              const Limits& limits) {
  std::vector<LossOfSome> losses;
  const std::vector<std::string_view> unnamed(at(voters.up));
  const std::vector<int> rows = rows_up_to(search.smallest.value_or(level.total));
  const std::int64_t steps = limits.loss / std::max<std::int64_t>(1, std::ssize(rows));
  for (const int k : rows) {
    const WorstLoss worst = worst_loss(std::vector<AnyOf>{{&level, k}}, 0, unnamed, steps);
    const MildestLoss mildest = mildest_loss(level, k, voters.up, steps);
    LossOfSome row;
    row.lost = k;
    row.least_left = voters.up - worst.lost;
    row.most_left = voters.up - mildest.lost;
    row.exact = worst.lost == worst.at_most && mildest.exact;
    row.fatal = {std::to_string(k == search.smallest ? search.of_smallest : 0),
                 k <= search.sizes_done || search.complete};
    row.total = at_least_one(choose(level.total, k, limits.counting));
    losses.push_back(std::move(row));
  }
  return losses;
}

CutSets found_by_search(CutSearch search) {
  return {search.smallest,
          {std::to_string(search.count), search.complete},
          std::move(search.listing.sets),
          !search.listing.complete,
          std::nullopt};
}

CutSets search_within(std::span<const Domain> domains, Voters voters, Alike alike, const Limits& limits, int within) {
  CutSets found = found_by_search(search_cuts(domains, voters.up, voters.fatal(), alike, limits.overlap, within));
  found.within = within;
  return found;
}

/// Returns nullopt if the domains overlap, or are too many for a diagram.
std::optional<CutSets> cuts_of_disjoint_within(const LevelDomains& level, Voters voters, const Limits& limits,
                                               int within) {
  if (!level.disjoint || std::ssize(level.domains) > graph::kMostVariables) return std::nullopt;
  const std::vector<NestedDomain> by_name = side_by_side(level.domains);
  graph::DecisionDiagram diagram(limits.diagram);
  std::vector<graph::WeightedFormula> managers_lost;
  std::vector<int> ranks;
  for (int variable = 0; const NestedDomain& domain : by_name) {
    managers_lost.push_back({diagram.lost(variable), domain.weight});
    ranks.push_back(variable++);
  }
  const graph::Formula is_cut = diagram.at_least(voters.fatal(), managers_lost);
  const std::optional<graph::MinimalSets> found = graph::minimal_sets(diagram, is_cut, ranks, within, kListedSets);
  if (!found) return std::nullopt;
  CutSets cuts{std::nullopt, {std::to_string(found->count), true}, {}, found->count > found->first.size(), within};
  for (const std::vector<int>& set : found->first) {
    std::vector<std::string>& ids = cuts.sets.emplace_back();
    for (const int rank : set) ids.emplace_back(by_name[at(rank)].id);
  }
  if (!cuts.sets.empty()) cuts.smallest = static_cast<int>(cuts.sets.front().size());
  return cuts;
}

}  // namespace

LevelQuorum judge_level(const LevelDomains& level, Voters voters, const Limits& limits, std::optional<int> within) {
  if (within) {
    LevelQuorum result = judge_level(level, voters, limits);
    std::optional<CutSets> cuts = cuts_of_disjoint_within(level, voters, limits, *within);
    result.cut_sets =
        cuts ? std::move(*cuts) : search_within(level.domains, voters, Alike::counted_each, limits, *within);
    return result;
  }
  LevelQuorum result;
  result.level = level.level;
  result.domains = level.total;
  const int fatal = voters.fatal();
  const std::vector<int> weights = weights_of(level.domains);
  const int spare = fatal - 1 - (weights.empty() ? 0 : weights.front());
  if (spare >= 0) result.spare = spare;
  if (level.disjoint) {
    const std::optional<int> smallest = fewest_fatal(weights, fatal);
    result.survives = smallest ? *smallest - 1 : level.total;
    result.cut_sets = cut_sets(smallest, count_cuts(weights, fatal, limits.counting),
                               list_cuts(side_by_side(level.domains), fatal, limits.listing));
    result.cut_sets.patterns = find_patterns(level.domains, fatal);
    result.losses = losses_of_disjoint(weights, level.total, smallest, voters, limits);
    return result;
  }
  CutSearch search = search_cuts(level.domains, voters.up, fatal, Alike::counted_each, limits.overlap);
  result.losses = losses_of_overlapping(level, search, voters, limits);
  result.survives = search.complete && !search.smallest
                        ? level.total
                        : std::min(search.sizes_done, search.smallest.value_or(level.total + 1) - 1);
  result.cut_sets = found_by_search(std::move(search));
  return result;
}

CutSets judge_mixed(std::span<const Domain> domains, Voters voters, const Limits& limits, std::optional<int> within) {
  const int fatal = voters.fatal();
  if (const auto nested = within ? std::nullopt : nest(domains, voters.up)) {
    std::vector<int> outermost;
    for (const NestedDomain& domain : *nested)
      if (!domain.parent) outermost.push_back(domain.weight);
    std::ranges::sort(outermost, std::greater<>());
    return cut_sets(fewest_fatal(outermost, fatal), count_cuts(*nested, fatal, limits.counting),
                    list_cuts(*nested, fatal, limits.listing));
  }
  // Domains with the same managers are represented by the first by name.
  std::vector<Domain> distinct;
  for (const Domain& domain : domains)
    if (!domain.managers.empty()) distinct.push_back(domain);
  std::ranges::sort(distinct, [](const Domain& a, const Domain& b) {
    return a.managers != b.managers ? a.managers < b.managers : a.id < b.id;
  });
  const auto alike = [](const Domain& a, const Domain& b) { return a.managers == b.managers; };
  distinct.erase(std::unique(distinct.begin(), distinct.end(), alike), distinct.end());
  std::ranges::sort(distinct, {}, &Domain::id);
  if (within) return search_within(distinct, voters, Alike::counted_once, limits, *within);
  return found_by_search(search_cuts(distinct, voters.up, fatal, Alike::counted_once, limits.overlap));
}

}  // namespace planner::quorum
