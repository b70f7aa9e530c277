#pragma once
// Finds the single elements whose loss, in addition to earlier losses, leaves no side with a majority.
#include <cstdint>
#include <vector>

#include "planner/analysis/links/cut_model.hpp"
#include "planner/analysis/links/majority_tree.hpp"

namespace planner::links {

/// For repeated calls in a search: does not allocate after the first ones.
class SingleCuts {
 public:
  explicit SingleCuts(const CutModel& model);

  /// Returns elements that are not kept, in any order; nullopt if no side has a majority before the loss. Valid until
  /// the next call. Subtracts its cost from the steps: one for each site and edge, and again for each link with several
  /// edges that may be a cut.
  const std::vector<int>& find(Standing& standing, std::int64_t& steps);

 private:
  const CutModel& model_;
  std::vector<int> found_;
  std::vector<int> discovered_;   // by site: order of discovery, from 1; 0: not yet
  std::vector<int> low_;          // by site: the earliest site that its subtree reaches outside the tree
  std::vector<int> below_;        // managers in its subtree
  std::vector<int> parted_;       // managers in subtrees that the loss of the site separates
  std::vector<int> heaviest_;     // the most managers in one of these
  std::vector<int> parent_edge_;  // −1: the first site
  std::vector<int> next_;         // into arcs
  std::vector<int> order_;        // sites as they were discovered
  std::vector<int> path_;         // from the first site to the current one
  std::vector<int> wide_;         // links of several edges that the tree needs
  std::vector<bool> seen_;

  void search_from(int start, const Standing& standing);
  void discover(int site, int edge);
  void finish(int site);
  void take_single_edges_and_sites(const Standing& standing);
  void take_wide_links(Standing& standing, std::int64_t& steps);
  bool holds(const Standing& standing, std::int64_t& steps);
  void take(int element, const Standing& standing);
};

}  // namespace planner::links
