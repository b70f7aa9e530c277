// A heuristic placement: places one service after another on the nodes that seem best. Equal nodes with equal tasks
// form one group with a count, so ten thousand nodes cost as much as ten. A service splits a group into the nodes that
// it fills, one that it fills partly, and the rest. A service that does not fit is placed first in the next attempt
// ("squeaky wheel", Joslin and Clements, 1999). If it finds no placement, that proves nothing.
#include <algorithm>
#include <functional>
#include <tuple>

#include "planner/analysis/capacity/fit_room.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

struct Group {
  Packed packed;
  NodeRoom room;
  bool full = false;  // for the smallest task
};

/// The order in which a service takes nodes, and how far it fills them.
struct Manner {
  bool fill = true;    // fill one node before the next; else spread evenly over the group
  bool scarce = true;  // first the nodes that fewest services may use; else those with the least waste
};

/// How few services may use the group, the waste, and its index; the lowest is the best.
using Candidate = std::tuple<double, double, std::size_t>;

struct Packer {
  const Rest& rest;
  Manner manner;
  std::int64_t& steps;
  const std::vector<int>& wanted_by;  // by kind of node: how many services may use it
  std::vector<Group> groups = {};
  Amounts smallest = {};  // of each resource, the least that a task needs

  void start();
  double left_over(const TaskKind& task, const Group& group, std::int64_t room) const;
  std::vector<Candidate> candidates(std::size_t entry);
  void split(std::size_t group, int task, std::int64_t nodes, std::int64_t tasks);
  bool place(std::size_t entry);
};

void Packer::start() {
  groups.clear();
  for (const int task : rest.tasks) {
    const Amounts& needs = rest.question->tasks[at(task)].needs;
    if (smallest.empty()) smallest = needs;
    for (std::size_t i = 0; i < std::min(needs.size(), smallest.size()); ++i)
      smallest[i] = std::min(smallest[i], needs[i]);
  }
  for (std::size_t node = 0; node < rest.nodes.size(); ++node) {
    const std::int64_t count = rest.question->nodes[node].count;
    if (count > 0) groups.push_back({{static_cast<int>(node), count, {}}, rest.nodes[node]});
  }
}

/// Returns the share of the node that stays unused when it is full of these tasks.
double Packer::left_over(const TaskKind& task, const Group& group, std::int64_t room) const {
  const Amounts& has = rest.question->nodes[at(group.packed.kind)].has;
  double most = 0;
  for (std::size_t i = 0; i < has.size(); ++i) {
    if (has[i] == kUnbounded || has[i] == 0) continue;
    const std::int64_t left = group.room.free[i] - task.needs[i] * room;
    most = std::max(most, static_cast<double>(left) / static_cast<double>(has[i]));
  }
  return most;
}

/// Returns a heap with the best on top: most services need a few of many groups.
std::vector<Candidate> Packer::candidates(std::size_t entry) {
  const int index = rest.tasks[entry];
  const TaskKind& task = rest.question->tasks[at(index)];
  std::vector<Candidate> found;
  // Tasks that take nothing from a node are in nobody's way, so the first groups with room are as good as any.
  const bool takes_nothing = task.ports.empty() && std::ranges::all_of(task.needs, [](auto need) { return need == 0; });
  std::int64_t held = 0;
  for (std::size_t i = 0; i < groups.size() && !(takes_nothing && held >= task.count); ++i) {
    --steps;
    if (groups[i].full || rest.room[entry][at(groups[i].packed.kind)] == 0) continue;
    const std::int64_t room = room_for(task, groups[i].room);
    if (room == 0) continue;
    held = saturated_sum(held, saturated_product(groups[i].packed.nodes, room));
    const double scarcity = manner.scarce ? wanted_by[at(groups[i].packed.kind)] : 0;
    found.emplace_back(scarcity, left_over(task, groups[i], room), i);
  }
  std::ranges::make_heap(found, std::ranges::greater());
  return found;
}

/// Puts `tasks` tasks on each of `nodes` nodes of the group. They become a new group unless they are the whole group.
void Packer::split(std::size_t group, int task, std::int64_t nodes, std::int64_t tasks) {
  if (nodes == 0 || tasks == 0) return;
  std::size_t target = group;
  if (nodes < groups[group].packed.nodes) {
    target = groups.size();
    groups.push_back(groups[group]);
    groups[target].packed.nodes = nodes;
    groups[group].packed.nodes -= nodes;
  }
  groups[target].packed.tasks.emplace_back(task, tasks);
  take(groups[target].room, rest.question->tasks[at(task)], tasks);
  for (std::size_t i = 0; i < smallest.size(); ++i)
    if (smallest[i] > 0 && groups[target].room.free[i] < smallest[i]) groups[target].full = true;
}

bool Packer::place(std::size_t entry) {
  const int index = rest.tasks[entry];
  const TaskKind& task = rest.question->tasks[at(index)];
  std::int64_t left = task.count;
  for (std::vector<Candidate> best = candidates(entry); left > 0 && !best.empty(); best.pop_back()) {
    std::ranges::pop_heap(best, std::ranges::greater());
    const std::size_t group = std::get<2>(best.back());
    const std::int64_t nodes = groups[group].packed.nodes, room = room_for(task, groups[group].room);
    const std::int64_t here = std::min(left, saturated_product(nodes, room));
    if (manner.fill) {
      split(group, index, 1, here % room);
      split(group, index, here / room, room);
    } else {
      split(group, index, here % nodes, here / nodes + 1);
      split(group, index, nodes - here % nodes, here / nodes);
    }
    left -= here;
  }
  return left == 0;
}

/// Orders services by the share of the available room that they need, largest first.
std::vector<std::size_t> by_difficulty(const Rest& rest) {
  std::vector<std::pair<double, std::size_t>> order;
  for (std::size_t entry = 0; entry < rest.tasks.size(); ++entry) {
    const TaskKind& task = rest.question->tasks[at(rest.tasks[entry])];
    double held = 0;
    for (std::size_t node = 0; node < rest.nodes.size(); ++node)
      held += static_cast<double>(rest.room[entry][node]) * static_cast<double>(rest.question->nodes[node].count);
    order.emplace_back(-static_cast<double>(task.count) / std::max(held, 1.0), entry);
  }
  std::ranges::sort(order);
  std::vector<std::size_t> entries;
  for (const auto& [share, entry] : order) entries.push_back(entry);
  return entries;
}

/// Orders services by the size of their tasks, largest first.
std::vector<std::size_t> by_size(const Rest& rest) {
  std::vector<std::pair<double, std::size_t>> order;
  for (std::size_t entry = 0; entry < rest.tasks.size(); ++entry) {
    double least = 0;
    for (const std::int64_t room : rest.room[entry]) least = std::max(least, static_cast<double>(room));
    order.emplace_back(least, entry);
  }
  std::ranges::sort(order);
  std::vector<std::size_t> entries;
  for (const auto& [room, entry] : order) entries.push_back(entry);
  return entries;
}

/// No order helps a service that does not fit even by itself.
bool has_task_without_room(const Rest& rest) {
  for (std::size_t entry = 0; entry < rest.tasks.size(); ++entry) {
    const std::int64_t wanted = rest.question->tasks[at(rest.tasks[entry])].count;
    std::int64_t held = 0;
    std::size_t node = 0;
    for (const std::int64_t room : rest.room[entry]) {
      if (room > 0) held = saturated_sum(held, saturated_product(rest.question->nodes[node].count, room));
      if (held >= wanted) break;
      ++node;
    }
    if (held < wanted) return true;
  }
  return false;
}

std::vector<Packed> packed_of(const std::vector<Group>& groups) {
  std::vector<Packed> packed;
  for (const Group& group : groups) packed.push_back(group.packed);
  return packed;
}

}  // namespace

std::vector<Packed> pack(const Rest& rest, std::int64_t& steps) {
  if (has_task_without_room(rest)) return {};
  std::vector<int> wanted_by(rest.nodes.size(), 0);
  for (const std::vector<std::int64_t>& room : rest.room)
    for (std::size_t node = 0; node < room.size(); ++node) wanted_by[node] += room[node] > 0 ? 1 : 0;
  for (const auto order_by : {by_size, by_difficulty}) {
    const std::vector<std::size_t> first_order = order_by(rest);
    for (const Manner manner : {Manner{true, true}, Manner{true, false}, Manner{false, true}, Manner{false, false}}) {
      if (steps <= 0) return {};
      std::vector<std::size_t> order = first_order;
      for (std::size_t turn = 0; turn <= order.size() && steps > 0; ++turn) {
        Packer packer{rest, manner, steps, wanted_by};
        packer.start();
        const auto failed = std::ranges::find_if_not(order, [&](std::size_t entry) { return packer.place(entry); });
        if (failed == order.end()) return packed_of(packer.groups);
        if (failed == order.begin()) break;  // it is already first
        std::rotate(order.begin(), failed, failed + 1);
      }
    }
  }
  return {};
}

}  // namespace planner::capacity
