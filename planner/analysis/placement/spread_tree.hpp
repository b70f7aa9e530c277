#pragma once
// The tree of a service's spread preferences, and how a group of equal tasks is split over its branches. Like the
// scheduler, builds a new tree for every group.
#include <span>
#include <vector>

#include "planner/analysis/placement/filters.hpp"

namespace planner::placement {

/// Returns whether node a is better for another task: first without repeated failures of the service, then with fewer
/// of its tasks, then with fewer tasks in total.
bool node_less(const State& state, ServiceIndex service, NodeIndex a, NodeIndex b);

/// Returns whether two nodes differ only in name: same kind, same tasks and resources.
bool alike(const State& state, NodeIndex a, NodeIndex b);

/// The best nodes of a leaf, at most as many as there are tasks to place, with the worst on top. A plain binary heap,
/// since its order among equal nodes is the order in which the engine fills them.
class NodeHeap {
 public:
  /// Returns false if nothing changed.
  bool offer(State& state, ServiceIndex service, NodeIndex node, std::size_t most, Filters& filters);

  /// Nodes with this number of tasks, or more, would not be kept.
  int bar(const State& state, ServiceIndex service, std::size_t most) const;

  /// Returns the nodes, best first. Later calls drop the nodes that no longer pass and sort again.
  std::vector<NodeIndex>& ordered(State& state, ServiceIndex service, Filters& filters);

  void clear() {
    nodes_.clear();
    sorted_ = false;
  }

 private:
  void up(const State& state, ServiceIndex service);
  void down(const State& state, ServiceIndex service, std::size_t from, std::size_t size);
  void note_choice(State& state, ServiceIndex service, NodeIndex kept, NodeIndex dropped);

  std::vector<NodeIndex> nodes_;
  bool sorted_ = false;
};

struct TreeBranch {
  int tasks = 0;                      // when the tree was built, never updated
  std::vector<BranchIndex> children;  // in the order of creation
  MapOrder order;                     // of the children
  NodeHeap heap;                      // used at leaves
  int bar = 0;                        // that of the heap
  bool made = false;                  // a node has asked for it
  bool full = false;                  // it took fewer tasks than it was offered
};

/// It may have more branches than the view of the current service.
using SpreadTree = IndexedVector<BranchIndex, TreeBranch>;

/// A simulation places a hundred thousand groups, which all use these lists in turn.
struct Workspace {
  SpreadTree tree;
  std::vector<TaskIndex> waiting;                  // by service and version
  std::vector<std::span<const TaskIndex>> groups;  // of `waiting`
  std::vector<TaskIndex> rest;                     // tasks of the current group that have no node
  std::vector<TaskIndex> placed;                   // tasks of all groups that got one
  std::vector<bool> failed;                        // by the nodes of a leaf
};

void build_tree(State& state, ServiceIndex service, std::size_t most, Filters& filters, SpreadTree& tree);

struct GroupPlaced {
  std::span<const TaskIndex> rest;  // tasks that got no node; valid until the next group is placed
  std::string why;                  // why `rest` was not placed; empty if the engine has no explanation
  bool hung = false;                // an engine before 28.3 would loop here for ever
};

/// Tasks of one service and version. Appends those that get a node to Workspace::placed.
GroupPlaced place_group(State& state, ServiceIndex service, std::span<const TaskIndex> tasks);

}  // namespace planner::placement
