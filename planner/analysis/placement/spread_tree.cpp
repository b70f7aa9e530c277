// Question: which nodes does the scheduler consider for a group of tasks, and in which order?
// Model: each preference is a level of a tree, each value of its label a branch. The tree contains every node of the
// Swarm, including those that are down, drained or excluded by a constraint: their branch exists, but without an
// eligible node. Nodes without the label share the branch of the empty value.
//
// Idea: one pass over all nodes. It counts the service's tasks in every branch, and keeps the best nodes that pass the
// filters in each leaf, at most as many as there are tasks to place.
//
// Example: nodes a1, a2 (zone a), b1 (zone b), m1 (drained, no zone); spread over zone; two tasks. There are three
// branches: a with both nodes, b with b1, and "" without a node, which still gets a share in the first division.
//
// Cost: a glance at each node, since most have no fewer tasks than those that a leaf keeps already, and a logarithm for
// the heaps. In a large Swarm the pass ends once every leaf has nodes that no other can beat.
// Source: swarmkit manager/scheduler/nodeset.go, decision_tree.go, nodeheap.go.
#include "planner/analysis/placement/spread_tree.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace planner::placement {
namespace {

constexpr int kMostFailures = 5;  // within five minutes; such a node comes last
constexpr int kNoBar = std::numeric_limits<int>::max();
constexpr int kNoLeaf = -1;
constexpr std::size_t kManyNodes = 500;  // with fewer, ending a pass early saves less than it costs
constexpr BranchIndex kRoot;

bool tied(const State& state, ServiceIndex service, NodeIndex a, NodeIndex b) {
  return !node_less(state, service, a, b) && !node_less(state, service, b, a);
}

/// Creates the branches that the node needs.
void make_branches(const View& view, BranchIndex leaf, SpreadTree& tree) {
  for (BranchIndex branch = leaf; !tree[branch].made; branch = view.branches[branch].parent) {
    tree[branch].made = true;
    if (branch != kRoot) tree[view.branches[branch].parent].children.push_back(branch);
  }
}

void clear_tree(const View& view, SpreadTree& tree) {
  if (tree.size() < view.branches.size()) tree.resize(view.branches.size());
  for (const BranchIndex index : view.branches.indices()) {
    TreeBranch& branch = tree[index];
    branch.tasks = 0;
    branch.children.clear();
    branch.heap.clear();
    branch.bar = kNoBar;
    branch.made = branch.full = false;
  }
}

void count_tasks(const State& state, ServiceIndex service, const View& view, SpreadTree& tree) {
  state.services[service].on_node.for_each([&](NodeIndex node, int own) {
    tree[kRoot].tasks += own;
    for (BranchIndex branch = view.leaf[node]; branch != kRoot; branch = view.branches[branch].parent)
      tree[branch].tasks += own;
  });
}

/// By branch; `kNoBar` for a leaf without a node that may get tasks.
IndexedVector<BranchIndex, int> fewest_tasks(const State& state, const View& view) {
  IndexedVector<BranchIndex, int> fewest(view.branches.size(), kNoLeaf);
  for (const NodeIndex node : state.nodes.indices()) {
    const NodeState& now = state.nodes[node];
    int& least = fewest[view.leaf[node]];
    if (least == kNoLeaf) least = kNoBar;
    if (now.total < least && now.status == Status::ready && now.availability == Availability::active &&
        view.constraint[node] && view.platform[node])
      least = now.total;
  }
  return fewest;
}

/// The leaves for which a later node may still be better. If no leaf can take tasks, all stay open: every node then
/// counts in the reason why the tasks wait.
class OpenLeaves {
 public:
  OpenLeaves(const State& state, const View& view) {
    const auto known = state.fewest_tasks.find(&view);
    if (known == state.fewest_tasks.end() ||
        std::ranges::all_of(known->second, [](int least) { return least == kNoLeaf || least == kNoBar; }))
      return;
    fewest_ = known->second;
    open_ = std::ranges::count_if(fewest_, [](int least) { return least != kNoLeaf; });
  }

  /// Returns true if this was the last one.
  bool close_at(BranchIndex leaf, int bar) {
    if (open_ == 0 || bar > fewest_[leaf]) return false;
    fewest_[leaf] = kNoLeaf;
    return --open_ == 0;
  }

 private:
  IndexedVector<BranchIndex, int> fewest_;
  std::ptrdiff_t open_ = 0;
};

/// Offers the only task of a pinned service to its node. Returns false if the reason why it waits needs all nodes.
bool offer_to_own_node(State& state, ServiceIndex service, SpreadTree& tree, Filters& filters) {
  const View& view = state.layout->view_of(service);
  const NodeIndex node = *view.pinned_to;
  if (Filters(state, service).pass(node)) return tree[view.leaf[node]].heap.offer(state, service, node, 1, filters);
  const auto is_unavailable = [](const NodeState& each) {
    return each.status != Status::ready || each.availability != Availability::active;
  };
  if (!state.unavailable) state.unavailable = static_cast<int>(std::ranges::count_if(state.nodes, is_unavailable));
  return filters.fail_everywhere(node, *state.unavailable);
}

}  // namespace

bool node_less(const State& state, ServiceIndex service, NodeIndex a, NodeIndex b) {
  const IndexedVector<NodeIndex, int>& failed = state.services[service].failed;
  if (!failed.empty() && std::max(failed[a], failed[b]) >= kMostFailures && failed[a] != failed[b])
    return failed[a] < failed[b];
  const TaskCounts& own = state.services[service].on_node;
  if (const int on_a = own[a], on_b = own[b]; on_a != on_b) return on_a < on_b;
  return state.nodes[a].total < state.nodes[b].total;
}

bool alike(const State& state, NodeIndex a, NodeIndex b) {
  const NodeUse& one = state.uses[a];
  const NodeUse& two = state.uses[b];
  if (state.layout->nodes[a].kind != state.layout->nodes[b].kind) return false;
  if (one.nano_cpus != two.nano_cpus || one.memory != two.memory || one.generic != two.generic) return false;
  if (one.ports != two.ports || one.tasks.size() != two.tasks.size()) return false;
  for (const ServiceState& service : state.services)
    if (service.on_node[a] != service.on_node[b]) return false;
  return true;
}

void NodeHeap::note_choice(State& state, ServiceIndex service, NodeIndex kept, NodeIndex dropped) {
  if (!state.chose && tied(state, service, kept, dropped)) state.chose = !alike(state, kept, dropped);
}

void NodeHeap::up(const State& state, ServiceIndex service) {
  for (std::size_t i = nodes_.size() - 1; i > 0;) {
    const std::size_t parent = (i - 1) / 2;
    if (!node_less(state, service, nodes_[parent], nodes_[i])) return;
    std::swap(nodes_[parent], nodes_[i]);
    i = parent;
  }
}

void NodeHeap::down(const State& state, ServiceIndex service, std::size_t from, std::size_t size) {
  for (std::size_t i = from; 2 * i + 1 < size;) {
    std::size_t child = 2 * i + 1;
    if (child + 1 < size && node_less(state, service, nodes_[child], nodes_[child + 1])) ++child;
    if (!node_less(state, service, nodes_[i], nodes_[child])) return;
    std::swap(nodes_[i], nodes_[child]);
    i = child;
  }
}

bool NodeHeap::offer(State& state, ServiceIndex service, NodeIndex node, std::size_t most, Filters& filters) {
  if (nodes_.size() < most) {
    if (!filters.pass(node)) return false;
    if (nodes_.empty()) nodes_.reserve(std::min<std::size_t>(most, 6));  // the smallest allocation holds as many
    nodes_.push_back(node);
    up(state, service);
    return true;
  }
  if (node_less(state, service, node, nodes_.front())) {
    if (!filters.pass(node)) return false;
    const NodeIndex dropped = std::exchange(nodes_.front(), node);
    down(state, service, 0, nodes_.size());
    note_choice(state, service, nodes_.front(), dropped);
    return true;
  }
  if (state.chose || !Filters(state, service).pass(node)) return false;
  note_choice(state, service, nodes_.front(), node);
  return state.chose;
}

int NodeHeap::bar(const State& state, ServiceIndex service, std::size_t most) const {
  const ServiceState& own = state.services[service];
  const bool known = state.chose && own.failed.empty() && nodes_.size() == most && own.on_node[nodes_.front()] == 0;
  return known ? state.nodes[nodes_.front()].total : kNoBar;
}

std::vector<NodeIndex>& NodeHeap::ordered(State& state, ServiceIndex service, Filters& filters) {
  if (sorted_) {
    for (std::size_t i = 0; i < nodes_.size();) {
      if (filters.pass(nodes_[i])) {
        ++i;
      } else {
        nodes_[i] = nodes_.back();
        nodes_.pop_back();
      }
    }
    for (std::size_t i = nodes_.size() / 2; i-- > 0;) down(state, service, i, nodes_.size());
  }
  for (std::size_t size = nodes_.size(); size > 1; --size) {
    std::swap(nodes_[0], nodes_[size - 1]);
    down(state, service, 0, size - 1);
  }
  for (std::size_t i = 1; i < nodes_.size() && !state.chose; ++i) note_choice(state, service, nodes_[i - 1], nodes_[i]);
  sorted_ = true;
  return nodes_;
}

Workspace& OwnWorkspace::get() {
  if (workspace_ == nullptr) workspace_ = std::make_shared<Workspace>();
  return *workspace_;
}

void build_tree(State& state, ServiceIndex service, std::size_t most, Filters& filters, SpreadTree& tree) {
  const View& view = state.layout->view_of(service);
  clear_tree(view, tree);
  count_tasks(state, service, view, tree);
  OpenLeaves open(state, view);
  // Plain pointers, because most nodes cost no more than this one comparison.
  const auto look_at = [&, leaves = view.leaf.values().data(), states = state.nodes.values().data(),
                        branches = &tree.front()](int node) {
    const BranchIndex leaf = leaves[node];
    TreeBranch& branch = branches[leaf.value()];
    if (states[node].total >= branch.bar) return false;
    if (!branch.made) make_branches(view, leaf, tree);
    if (branch.heap.offer(state, service, NodeIndex(node), most, filters))
      branch.bar = branch.heap.bar(state, service, most);
    return open.close_at(leaf, branch.bar);
  };
  const std::vector<int>& nodes = state.node_order.keys;
  const auto start = nodes.begin() + start_of_walk(state.node_order, state.random);
  const auto walk_until = [&](const auto& ends) {
    return std::any_of(start, nodes.end(), ends) || std::any_of(nodes.begin(), start, ends);
  };
  std::ptrdiff_t leaves_to_make = std::ranges::count(view.branches, true, &Branch::leaf);
  const auto completes_tree = [&](int node) {
    const BranchIndex leaf = view.leaf[NodeIndex(node)];
    if (tree[leaf].made) return false;
    make_branches(view, leaf, tree);
    return --leaves_to_make == 0;
  };
  const bool is_settled = view.pinned_to && most == 1 && offer_to_own_node(state, service, tree, filters);
  const bool ended_early = is_settled ? walk_until(completes_tree) : walk_until(look_at);
  if (!ended_early && nodes.size() >= kManyNodes)  // worth it from the second group of a view on
    if (const auto [known, first] = state.fewest_tasks.try_emplace(&view); !first)
      known->second = fewest_tasks(state, view);
  for (const BranchIndex index : view.branches.indices())
    if (TreeBranch& branch = tree[index]; !view.branches[index].leaf)
      branch.order = map_order(static_cast<int>(branch.children.size()), state.random, std::move(branch.order));
  state.steps += static_cast<std::int64_t>(state.nodes.size());
}

}  // namespace planner::placement
