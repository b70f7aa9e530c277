// Question: what are the minimal cut sets if domains with equally many managers are interchangeable?
// Model: as in counting.cpp. A pattern is the number of lost domains of each weight. This determines whether it is a
// minimal cut.
// Idea: choose a number for each weight from the heaviest down, and stop as soon as T is reached. The last domain
// is then the lightest, and without it fewer than T are lost, so the stops are exactly the minimal cuts.
// Example: four managers in zones a (2), b, c; T = 2: any one of a; any two of b and c.
// Cost: patterns times weights. Stops if there are too many patterns to read.
// Source: own.
#include "planner/analysis/quorum/patterns.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>

#include "planner/analysis/quorum/counting.hpp"

namespace planner::quorum {
namespace {

constexpr std::size_t kKindsAtMost = 12;
constexpr int kLooksAtMost = 100'000;

struct Kind {
  int weight = 0;
  std::vector<std::string> ids;
};

struct PatternSearch {
  std::vector<Kind> kinds;  // the heaviest first
  int fatal;
  int looks = kLooksAtMost;
  std::vector<int> chosen;
  std::vector<std::vector<int>> found = {};

  bool grow(std::size_t kind, int lost);
};

/// Returns false if there are too many patterns.
bool PatternSearch::grow(std::size_t kind, int lost) {
  if (--looks < 0 || found.size() > kPatternsAtMost) return false;
  if (kind == kinds.size()) return true;
  const int weight = kinds[kind].weight;
  for (int count = 0; count <= static_cast<int>(kinds[kind].ids.size()); ++count) {
    chosen[kind] = count;
    const int now = lost + count * weight;
    if (now < fatal) {
      if (!grow(kind + 1, now)) return false;
    } else {
      found.push_back(chosen);
      break;
    }
  }
  chosen[kind] = 0;
  return true;
}

CutPattern pattern_of(const PatternSearch& search, const std::vector<int>& chosen) {
  CutPattern pattern;
  for (std::size_t kind = 0; kind < chosen.size(); ++kind)
    if (chosen[kind] > 0) pattern.picks.push_back({chosen[kind], search.kinds[kind].ids});
  return pattern;
}

int size_of(const std::vector<int>& chosen) { return std::accumulate(chosen.begin(), chosen.end(), 0); }

}  // namespace

std::vector<CutPattern> find_patterns(std::span<const Domain> domains, int fatal) {
  std::map<int, std::vector<std::string>, std::greater<>> by_weight;
  for (const Domain& domain : domains) by_weight[domain.weight()].emplace_back(domain.id);
  if (by_weight.size() > kKindsAtMost) return {};
  PatternSearch search{{}, fatal, kLooksAtMost, {}};
  for (auto& [weight, ids] : by_weight) search.kinds.push_back({weight, std::move(ids)});
  search.chosen.assign(search.kinds.size(), 0);
  if (!search.grow(0, 0) || search.found.size() > kPatternsAtMost) return {};
  std::ranges::stable_sort(search.found, [](const std::vector<int>& a, const std::vector<int>& b) {
    return size_of(a) != size_of(b) ? size_of(a) < size_of(b) : a > b;
  });
  std::vector<CutPattern> patterns;
  for (const std::vector<int>& chosen : search.found) patterns.push_back(pattern_of(search, chosen));
  return patterns;
}

}  // namespace planner::quorum
