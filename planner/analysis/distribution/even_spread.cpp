// Question: how evenly can the members that are left be spread?
// Idea: each member goes to the bucket whose group, then region, then zone has the fewest. Places are nested, and the
// order of spreads is that of a convex cost for each place, so this greedy choice is the best.
//
// Example: eu has one region and us has three. Seven members end as 4 in us and 3 in eu, because the seventh finds both
// groups equal and an emptier region in us.
//
// Cost: the time is quadratic in the members, whatever the number of buckets. Source: Ibaraki and Katoh, Resource
// Allocation Problems, 1988.
#include "planner/analysis/distribution/even_spread.hpp"

#include <algorithm>
#include <functional>
#include <map>

#include "planner/base/text/index.hpp"

namespace planner::distribution {

EvenSpread::EvenSpread(const Problem& problem, const std::vector<int>& order) : tree_(1), of_bucket_(order.size()) {
  std::map<std::pair<std::size_t, int>, std::size_t> known;  // `known` maps a parent and a place to their branch.
  for (std::size_t position = order.size(); position-- > 0;) {
    const Bucket& bucket = problem.buckets[at(order[position])];
    std::size_t branch = 0;
    for (const int place : {bucket.places[0], bucket.places[1], bucket.places[2], order[position]}) {
      const auto [found, fresh] = known.try_emplace({branch, place}, tree_.size());
      if (fresh) tree_.push_back({branch, tree_[branch].depth + 1, bucket.most});
      if (bucket.most > 0 && tree_[found->second].end == 0) {
        tree_[found->second].end = position + 1;
        tree_[branch].children.push_back(found->second);
      }
      branch = found->second;
    }
    of_bucket_[at(order[position])] = branch;
  }
}

std::optional<EvenSpread::Choice> EvenSpread::emptiest(std::size_t branch, std::size_t position) const {
  const Branch& here = tree_[branch];
  if (here.depth == 4) {
    if (here.members == here.most) return std::nullopt;
    const Branch &zone = tree_[here.parent], &region = tree_[zone.parent];
    return Choice{{tree_[region.parent].members, region.members, zone.members}, branch};
  }
  std::optional<Choice> best;
  for (const std::size_t child : here.children) {
    if (tree_[child].end <= position) break;
    const std::optional<Choice> choice = emptiest(child, position);
    if (tree_[child].members == 0) return choice;
    if (choice && (!best || choice->load < best->load)) best = choice;
  }
  return best;
}

void EvenSpread::add(std::size_t bucket, int count) {
  for (std::size_t branch = bucket; branch != 0; branch = tree_[branch].parent) {
    if (tree_[branch].members == 0) used_.push_back(branch);
    tree_[branch].members += count;
  }
}

std::vector<int> EvenSpread::best(const std::vector<int>& taken, const Counts& counts, std::size_t position, int left) {
  for (const int bucket : taken) add(of_bucket_[at(bucket)], counts[at(bucket)]);
  for (; left > 0; --left)
    if (const std::optional<Choice> choice = emptiest(0, position)) add(choice->bucket, 1);
  std::vector<int> spread;
  for (const int depth : {1, 2, 3}) {
    const std::ptrdiff_t first = std::ssize(spread);
    for (const std::size_t branch : used_)
      if (tree_[branch].depth == depth) spread.push_back(tree_[branch].members);
    std::sort(spread.begin() + first, spread.end(), std::greater<>());
  }
  for (const std::size_t branch : used_) tree_[branch].members = 0;
  used_.clear();
  return spread;
}

}  // namespace planner::distribution
