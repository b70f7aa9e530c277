// Question: how many of a group of tasks does each branch get, and on which nodes?
// Model: the branches of a level get equal shares, whatever their number of nodes, including existing tasks. The
// remainder goes to the branches that the iteration visits first.
//
// Idea: the engine's own loops, with all their peculiarities, since these decide where tasks run:
// - The task count of a branch is that from the start. A second round, after a branch had no room, adds to it as if the
//   first round had placed nothing. Zones a = 3, b = 0, c dead, 6 more tasks: 3 and 6, not 5 and 4.
// - While there is a remainder, each branch is offered one extra task, in addition to its deficit. So an inner level
//   can give one branch more than its share, and another one nothing.
// - A branch without eligible nodes takes part in the first division, which makes even numbers uneven. Three zones and
//   one such branch, 6 replicas: 2/2/2 in 1 of 5 cases, else 3/2/1.
// - Nodes of a leaf are filled in order, best first, up to the level of the next one; the first pass never goes back.
//   0, 0, 5 and four tasks become 1, 3, 5.
// - Since engine 28.3, a round in which no branch can take a task ends the split. Before, it was repeated for ever.
//
// Example: nodes a1, b1, c1 in three zones, and m1, drained, without a zone; 4 replicas. 4 div 4 is 1 for each branch,
// but "" has no room. In round two, 1 task is left for 3 branches: 0 each, and a remainder of 1 for the first branch
// visited. Result: 2/1/1.
//
// Cost: the tree, and for each task once the nodes that no longer pass. Source: github.com/moby/swarmkit
// manager/scheduler/scheduler.go, scheduleNTasksOnSubtree and scheduleNTasksOnNodes; `converging`: pull request 3200.
#include <algorithm>

#include "planner/analysis/placement/spread_tree.hpp"
#include "planner/base/text/index.hpp"

namespace planner::placement {
namespace {

class Splitter {
 public:
  Splitter(State& state, ServiceIndex service, std::span<const TaskIndex> group)
      : state_(state), service_(service), filters_(state, service) {
    group_.assign(group.begin(), group.end());
    state.random.shuffle(group_);
    build_tree(state, service, group_.size(), filters_, tree_);
  }

  GroupPlaced run() {
    split(static_cast<int>(group_.size()), BranchIndex());
    return {group_, group_.empty() ? std::string() : filters_.explain(), hung_};
  }

 private:
  struct Round {
    int want = 0;
    int remainder = 0;
    int left = 0;  // to be placed
  };

  int split(int n, BranchIndex branch);
  bool play(const Round& round, BranchIndex branch, int& usable, int& placed);
  void note_choice(const Round& round, BranchIndex branch);
  int fill(int n, BranchIndex leaf);
  bool next_node(const std::vector<NodeIndex>& nodes, std::size_t& at_node, std::vector<bool>& failed);

  bool takes(const Round& round, BranchIndex child, int remainder) const {
    const int tasks = tree_[child].tasks;
    return !tree_[child].full && (tasks < round.want || (tasks == round.want && remainder > 0));
  }

  State& state_;
  ServiceIndex service_;
  Filters filters_;
  Workspace& workspace_ = state_.workspace.get();
  std::vector<TaskIndex>& group_ = workspace_.rest;
  SpreadTree& tree_ = workspace_.tree;
  bool hung_ = false;
};

/// Gives more to the first branches if the round cannot serve all that have room.
void Splitter::note_choice(const Round& round, BranchIndex branch) {
  if (state_.chose) return;
  int takers = 0, asked = 0;
  for (const BranchIndex child : tree_[branch].children) {
    if (!takes(round, child, round.remainder)) continue;
    ++takers;
    asked += round.want - tree_[child].tasks;
  }
  state_.chose = takers > 1 && (round.remainder > 0 || asked > round.left);
}

/// One round over the branches. Returns false if none of them can take a task.
bool Splitter::play(const Round& round, BranchIndex branch, int& usable, int& placed) {
  note_choice(round, branch);
  int remainder = round.remainder;
  bool converging = false;
  const std::vector<BranchIndex>& children = tree_[branch].children;
  const std::vector<int>& keys = tree_[branch].order.keys;
  const std::size_t start = at(start_of_walk(tree_[branch].order, state_.random));
  for (std::size_t i = start; i < start + keys.size(); ++i) {
    const BranchIndex child = children[at(keys[i < keys.size() ? i : i - keys.size()])];
    if (!takes(round, child, remainder)) continue;
    converging = true;
    const int asked = round.want - tree_[child].tasks + (remainder > 0 ? 1 : 0);
    const int got = split(asked, child);
    if (got < asked) {
      tree_[child].full = true;
      usable -= tree_[child].tasks;
    } else if (remainder > 0) {
      --remainder;
    }
    placed += got;
  }
  return converging;
}

int Splitter::split(int n, BranchIndex branch) {
  if (state_.layout->view_of(service_).branches[branch].leaf) return fill(n, branch);
  const std::vector<BranchIndex>& children = tree_[branch].children;
  for (const BranchIndex child : children) tree_[child].full = false;
  int placed = 0, usable = tree_[branch].tasks;
  while (placed != n && !hung_) {
    const auto open =
        static_cast<int>(std::ranges::count_if(children, [&](BranchIndex child) { return !tree_[child].full; }));
    if (open == 0) break;
    const int sum = usable + n - placed;
    if (!play({sum / open, sum % open, n - placed}, branch, usable, placed)) {
      hung_ = !state_.layout->guards_convergence;
      break;
    }
  }
  return placed;
}

/// Moves to the next node that still passes. Returns false if there is none.
bool Splitter::next_node(const std::vector<NodeIndex>& nodes, std::size_t& at_node, std::vector<bool>& failed) {
  for (std::size_t tried = 0; failed[at_node % nodes.size()] || !filters_.pass(nodes[at_node % nodes.size()]);) {
    failed[at_node % nodes.size()] = true;
    ++at_node;
    if (++tried == nodes.size()) return false;
  }
  return true;
}

int Splitter::fill(int n, BranchIndex leaf) {
  const std::vector<NodeIndex>& nodes = tree_[leaf].heap.ordered(state_, service_, filters_);
  if (nodes.empty()) return 0;
  std::vector<bool>& failed = workspace_.failed;
  failed.assign(nodes.size(), false);
  int placed = 0;
  for (std::size_t at_node = 0; !group_.empty();) {
    const NodeIndex node = nodes[at_node % nodes.size()];
    assign(state_, group_.back(), node);
    workspace_.placed.push_back(group_.back());
    group_.pop_back();
    if (++placed == n) break;
    if (at_node + 1 >= nodes.size() || node_less(state_, service_, nodes[at_node + 1], node)) ++at_node;
    if (!next_node(nodes, at_node, failed)) break;
  }
  return placed;
}

}  // namespace

GroupPlaced place_group(State& state, ServiceIndex service, std::span<const TaskIndex> tasks) {
  return Splitter(state, service, tasks).run();
}

}  // namespace planner::placement
