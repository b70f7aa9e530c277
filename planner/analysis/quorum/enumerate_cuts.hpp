#pragma once
// Question: what are all minimal cut sets of disjoint domains?
// Model: as in counting.cpp.
// Idea: choose domains from the heaviest down and stop as soon as T managers are lost. The last domain is the lightest,
// and without it fewer than T are lost, so the stops are exactly the minimal cuts. A branch ends early if even the
// heaviest remaining domains do not reach T.
// Example: four managers in zones a (2), b, c; T = 2. a is a cut by itself; b and c are one together; c alone has no
// successor. Two sets.
// Cost: about two steps per set.
// Source: own.
#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "planner/base/text/index.hpp"

namespace planner::quorum {

constexpr std::size_t kMostEnumeratedDomains = 64;

/// Calls `visit(mask)` for every minimal cut set of at most `most` domains, with one bit per domain. `weights` are the
/// managers of each domain, heaviest first, each at least 1, at most 64 domains. Returns false if it stops after
/// `steps` sets.
template <class Visit>
bool for_each_cut(std::span<const int> weights, int fatal, int most, std::int64_t steps, Visit&& visit) {
  std::vector<int> sums{0};
  for (const int weight : weights) sums.push_back(sums.back() + weight);
  const auto size = static_cast<int>(weights.size());
  const auto grow = [&](const auto& self, int from, int lost, std::uint64_t mask, int left) -> bool {
    for (int i = from; i < size; ++i) {
      const auto reach = at(std::min(size, i + left));
      if (lost + sums[reach] - sums[at(i)] < fatal) return true;
      const int now = lost + weights[at(i)];
      const std::uint64_t chosen = mask | std::uint64_t{1} << static_cast<unsigned>(i);
      if (now >= fatal) {
        if (--steps < 0) return false;
        visit(chosen);
      } else if (left > 1 && !self(self, i + 1, now, chosen, left - 1)) {
        return false;
      }
    }
    return true;
  };
  return most < 1 || grow(grow, 0, 0, 0, most);
}

}  // namespace planner::quorum
