#pragma once
// Sets that fail as a whole. Merges sets with the same elements, and finds a nested family.
#include <map>
#include <span>
#include <vector>

namespace planner::chance {

/// Elements are managers, numbered from 0, and, if links matter, zones, numbered after the managers.
struct FallibleSet {
  std::vector<int> elements;  // sorted
  double p = 0;               // unavailability, 0 … 1
};

/// Contains no two sets with the same elements.
struct DistinctSets {
  std::vector<FallibleSet> sets;
  std::map<std::vector<int>, int> index_of = {};  // by elements
};

/// 1 − (1 − a)(1 − b) without cancellation.
constexpr double either_fails(double a, double b) { return a + b * (1 - a); }

/// Adds a set and returns its index. If a set with the same elements exists, merges them: it fails if either does.
int add_set(DistinctSets& distinct, std::vector<int> elements, double p);

struct NestedSplit {
  std::vector<int> nested;    // any two are disjoint or one contains the other; the largest first
  std::vector<int> crossing;  // all others with p > 0, by average loss, largest first
};

/// `sets` must be distinct. Prefers `wanted` sets for the nested family. The cost is proportional to the pairs of sets
/// that share an element; above 10^8 pairs it nests nothing.
NestedSplit split_nested(std::span<const FallibleSet> sets, int elements, const std::vector<bool>& wanted);

}  // namespace planner::chance
