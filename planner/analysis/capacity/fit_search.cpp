// Tries all placements, for small questions. Places one task after another on one node of each group of equal nodes
// that has room. Equal nodes count as one choice, and each state is examined only once.
//
// Example: two nodes of 3 CPUs, tasks of 2, 2, 1 and 1. The first 2 goes to either node; the second to the other,
// because a node takes only one; a 1 goes to either, because they are equal; the last one goes to the remaining node.
// This takes four steps instead of 2^4 placements.
//
// Cost: exponential at worst, so it counts its steps. The result is complete only if it ends before the limit.
#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/capacity/fit_room.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

constexpr std::int64_t kTasksAtMost = 200;

/// A kind of node and the tasks on each such node, by entry of Rest::tasks.
using Held = std::pair<std::size_t, std::vector<int>>;
using Groups = std::map<Held, std::int64_t>;

struct Search {
  const Rest& rest;
  std::int64_t& steps;
  std::vector<std::size_t> order = {};  // one element per task: its entry in Rest::tasks
  std::set<std::pair<std::size_t, Groups>> seen = {};
  bool complete = true;

  std::int64_t room(const Held& held, std::size_t entry) const;
  bool place(std::size_t next, Groups& groups);
};

std::int64_t Search::room(const Held& held, std::size_t entry) const {
  if (rest.room[entry][held.first] == 0) return 0;
  NodeRoom node = rest.nodes[held.first];
  for (std::size_t i = 0; i < held.second.size(); ++i)
    take(node, rest.question->tasks[at(rest.tasks[i])], held.second[i]);
  const TaskKind& task = rest.question->tasks[at(rest.tasks[entry])];
  const std::int64_t here = held.second[entry];
  std::int64_t room = room_for(task, node);
  if (task.most_per_node) room = std::min(room, *task.most_per_node - here);
  return room;
}

bool Search::place(std::size_t next, Groups& groups) {
  if (next == order.size()) return true;
  if (!seen.emplace(next, groups).second) return false;
  const std::size_t entry = order[next];
  std::vector<Held> choices;
  for (const auto& [held, nodes] : groups) {
    --steps;
    if (room(held, entry) > 0) choices.push_back(held);
  }
  for (const Held& held : choices) {
    if (steps <= 0) complete = false;
    if (!complete) return false;
    Groups after = groups;
    const auto from = after.find(held);
    if (--from->second == 0) after.erase(from);
    Held more = held;
    ++more.second[entry];
    ++after[more];
    if (!place(next + 1, after)) continue;
    groups = std::move(after);
    return true;
  }
  return false;
}

/// Places large tasks first, because they have the fewest choices.
std::vector<std::size_t> task_order(const Rest& rest) {
  std::vector<std::pair<std::int64_t, std::size_t>> entries;
  for (std::size_t entry = 0; entry < rest.tasks.size(); ++entry) {
    const std::vector<std::int64_t>& room = rest.room[entry];
    entries.emplace_back(room.empty() ? 0 : *std::ranges::max_element(room), entry);
  }
  std::ranges::sort(entries);
  std::vector<std::size_t> order;
  for (const auto& [room, entry] : entries)
    order.insert(order.end(), at(static_cast<int>(rest.question->tasks[at(rest.tasks[entry])].count)), entry);
  return order;
}

}  // namespace

Searched search_packings(const Rest& rest, std::int64_t& steps) {
  std::int64_t tasks = 0;
  for (const int task : rest.tasks) tasks = saturated_sum(tasks, rest.question->tasks[at(task)].count);
  if (tasks > kTasksAtMost) return {};
  Search search{rest, steps};
  search.order = task_order(rest);
  Groups groups;
  for (std::size_t node = 0; node < rest.nodes.size(); ++node)
    if (rest.question->nodes[node].count > 0)
      groups[{node, std::vector<int>(rest.tasks.size(), 0)}] = rest.question->nodes[node].count;
  Searched result;
  if (search.place(0, groups)) {
    for (const auto& [held, nodes] : groups) {
      Packed packed{static_cast<int>(held.first), nodes, {}};
      for (std::size_t entry = 0; entry < held.second.size(); ++entry)
        if (held.second[entry] > 0) packed.tasks.emplace_back(rest.tasks[entry], held.second[entry]);
      result.witness.push_back(std::move(packed));
    }
  }
  result.complete = search.complete;
  return result;
}

}  // namespace planner::capacity
