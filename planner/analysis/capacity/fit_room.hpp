#pragma once
// The room that each node has left for each kind of task. The parts of judge_fit share it.
#include <cstdint>
#include <vector>

#include "planner/analysis/capacity/fit.hpp"

namespace planner::capacity {

/// Returns the product, but at most `kUnbounded`.
std::int64_t saturated_product(std::int64_t a, std::int64_t b);
std::int64_t saturated_sum(std::int64_t a, std::int64_t b);

/// The free resources of one node.
struct NodeRoom {
  Amounts free;            // `kUnbounded` never decreases
  std::vector<int> ports;  // taken; sorted
};

/// Returns how many tasks of this kind fit on a node that has none of them yet; at most TaskKind::count.
std::int64_t room_for(const TaskKind& task, const NodeRoom& node);

void take(NodeRoom& node, const TaskKind& task, std::int64_t tasks);

/// The question after the global services are placed on all their nodes.
struct Rest {
  const FitQuestion* question = nullptr;
  std::vector<NodeRoom> nodes;                  // by kind of node
  std::vector<int> tasks;                       // non-global kinds with at least one task
  std::vector<std::vector<std::int64_t>> room;  // by entry of `tasks` and kind of node: tasks if alone
};

/// Places the global services and adds their shortages. Use the result only if there are none.
Rest place_global(const FitQuestion& question, std::vector<Shortage>& shortages);

/// Returns shortages that no placement can avoid. An empty result proves nothing.
std::vector<Shortage> find_shortages(const Rest& rest);

/// Returns a placement of all tasks, or an empty list if it finds none.
std::vector<Packed> pack(const Rest& rest, std::int64_t& steps);

struct Searched {
  std::vector<Packed> witness;
  bool complete = false;  // all placements were tried
};

Searched search_packings(const Rest& rest, std::int64_t& steps);

}  // namespace planner::capacity
