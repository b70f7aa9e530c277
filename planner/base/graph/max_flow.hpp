#pragma once
// Maximum flow and minimum cut.
#include <cstdint>
#include <vector>

namespace planner::graph {

/// A directed edge. Capacities are at least 0, and their sum at the source is below 2^62.
struct FlowNetwork {
  struct Edge {
    int from = 0;
    int to = 0;
    std::int64_t capacity = 0;
  };

  int vertices = 0;
  std::vector<Edge> edges;
};

struct MaxFlow {
  std::int64_t value = 0;
  std::vector<std::int64_t> flow;  // by edge
  std::vector<bool> source_side;   // by vertex: for the minimum cut nearest to the source
};

/// The edges from the source's side to the other side are a minimum cut: the sum of their capacities is `value`. Of
/// several, returns the one with the smallest source side, for any order of the edges. `source` and `sink` must differ.
/// O(vertices · edges²), much faster on the flat networks used here.
MaxFlow max_flow(const FlowNetwork& network, int source, int sink);

}  // namespace planner::graph
