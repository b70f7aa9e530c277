#pragma once
// Finds an order for deciding sites and links that keeps the frontier small.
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

}  // namespace planner::links
