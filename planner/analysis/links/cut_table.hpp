#pragma once
// Finds all minimal sets of at most 24 elements in three steps: an order of sites and links that keeps the frontier
// small, the decision diagram of "no side holds a majority", and a table of all subsets.
#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "planner/analysis/links/cut_model.hpp"

namespace planner::links {

/// A site that enters or a link that is decided. The frontier is the list of sites that have entered and not left.
/// Places are positions in it.
struct FrontierMove {
  int element = -1;                        // −1: cannot be lost, nothing to decide
  int site = -1;                           // enters at the end of the frontier; −1: a link
  int link = -1;                           // −1: a site
  std::vector<std::pair<int, int>> joins;  // of the link, by places
  std::vector<int> leaves;                 // places, in descending order: sites whose links are now all decided
};

/// Every site and link in the component with the majority; sites come before their links.
std::vector<FrontierMove> frontier_moves(const CutModel& model);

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

/// Finds sets of up to `within` elements. Subtracts its cost from the steps; returns nullopt if they run out.
std::optional<FoundCuts> cuts_by_table(const CutModel& model, int within, std::int64_t& steps);

}  // namespace planner::links
