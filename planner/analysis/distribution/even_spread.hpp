#pragma once
// Computes the most even spread over groups of regions, regions and zones that a half-finished placement of quorum
// members can still reach. The branch-and-bound search for the best placement uses the result as a lower bound. That
// search fills one bucket after another, where a bucket is a set of interchangeable nodes in one zone.
#include <cstddef>
#include <optional>
#include <tuple>
#include <vector>

#include "planner/analysis/distribution/distribution.hpp"

namespace planner::distribution {

class EvenSpread {
 public:
  /// `problem` is the input of the search, with the location and capacity of each bucket. `order` lists the bucket
  /// indices in the order in which the search fills them.
  EvenSpread(const Problem& problem, const std::vector<int>& order);

  /// Spreads `left` more members as evenly as possible over the buckets from order[position] on. `taken` lists the
  /// buckets that already have members, and `counts` gives the members of every bucket. Returns the member counts of
  /// the groups, then of the regions, then of the zones, each in descending order. For example, three members in two
  /// zones of one region give {3, 3, 2, 1}.
  std::vector<int> best(const std::vector<int>& taken, const Counts& counts, std::size_t position, int left);

 private:
  /// A branch is a vertex of the tree root > group > region > zone > bucket. Branches are named by their index in
  /// tree_.
  struct Branch {
    std::size_t parent = 0;
    int depth = 0;        // The root has depth 0, and a bucket has depth 4.
    int most = 0;         // A bucket can take this many members. Other branches ignore the value.
    std::size_t end = 0;  // From this position of the order on, no bucket of the branch has any capacity.
    std::vector<std::size_t> children = {};  // The children are sorted by `end`, descending.
    int members = 0;
  };
  /// A choice is a bucket that could take the next member.
  struct Choice {
    std::tuple<int, int, int> load;  // `load` counts the members in the bucket's group, region and zone.
    std::size_t bucket = 0;          // The index refers to tree_.
  };

  /// Finds the bucket below `branch` with the least load, among those from `position` on that are not full.
  std::optional<Choice> emptiest(std::size_t branch, std::size_t position) const;
  /// Adds `count` members to the leaf `bucket` and to its zone, region and group.
  void add(std::size_t bucket, int count);

  std::vector<Branch> tree_;
  /// of_bucket_ maps each bucket to its leaf. used_ lists the branches with members, which `best` resets.
  std::vector<std::size_t> of_bucket_, used_;
};

}  // namespace planner::distribution
