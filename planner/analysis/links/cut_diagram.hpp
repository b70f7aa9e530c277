#pragma once
// The decision diagram of "no side holds a majority", with one decision for each element.
#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "planner/analysis/links/cut_model.hpp"

namespace planner::links {

/// Nodes are numbered within their level, with one level for each element. Node 0: no loss below is a cut; node 1:
/// every loss below is. After the last level, only these two exist.
struct CutDiagram {
  struct Level {
    int element = 0;
    std::vector<std::array<int, 2>> next;  // by node: next node if the element is kept, if it is lost
  };
  std::vector<Level> levels;
  int root = 0;
};

/// Subtracts its cost from the steps. Returns nullopt if they run out.
std::optional<CutDiagram> cut_diagram(const CutModel& model, std::int64_t& steps);

}  // namespace planner::links
