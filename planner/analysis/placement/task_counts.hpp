#pragma once
// How many tasks of one service each node has. A large Swarm has thousands of services, and most of them have tasks on
// a few of its nodes: those are stored, and the others are not. A service with tasks on many nodes has a number for
// each.
#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "planner/analysis/placement/layout.hpp"

namespace planner::placement {

class TaskCounts {
 public:
  explicit TaskCounts(std::size_t nodes = 0) : nodes_(nodes) {
    constexpr std::size_t few_nodes = 1000;
    if (nodes <= few_nodes) all_.assign(nodes, 0);
  }

  int operator[](NodeIndex node) const {
    if (!all_.empty()) return all_[node];
    const auto found = std::ranges::lower_bound(some_, node, {}, &Entry::first);
    return found == some_.end() || found->first != node ? 0 : found->second;
  }

  /// On all nodes together.
  int total() const { return total_; }

  void add(NodeIndex node, int change) {
    total_ += change;
    if (!all_.empty()) {
      all_[node] += change;
      return;
    }
    const auto found = std::ranges::lower_bound(some_, node, {}, &Entry::first);
    if (found != some_.end() && found->first == node)
      found->second += change;
    else if (some_.size() < most_stored)
      some_.emplace(found, node, change);
    else
      store_all(node, change);
  }

  /// Calls `act(node, tasks)` for each node that has tasks, in ascending order.
  template <class Act>
  void for_each(const Act& act) const {
    for (const NodeIndex node : all_.indices())
      if (all_[node] != 0) act(node, all_[node]);
    for (const auto& [node, tasks] : some_)
      if (tasks != 0) act(node, tasks);
  }

 private:
  using Entry = std::pair<NodeIndex, int>;
  static constexpr std::size_t most_stored = 64;

  void store_all(NodeIndex node, int change) {
    all_.assign(nodes_, 0);
    for (const auto& [other, tasks] : some_) all_[other] = tasks;
    all_[node] += change;
    some_.clear();
  }

  std::size_t nodes_ = 0;
  int total_ = 0;
  std::vector<Entry> some_;            // by node; empty once `all_` is in use
  IndexedVector<NodeIndex, int> all_;  // empty while `some_` is in use
};

}  // namespace planner::placement
