#pragma once
// Searches for all minimal sets of up to three elements, in routings of any size. A majority tree is a few sites and
// links that together hold a majority, so every cut contains one of them. A single cut is an element whose loss, in
// addition to earlier losses, leaves no side with a majority.
#include <cstdint>
#include <optional>
#include <vector>

#include "planner/analysis/links/cut_model.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {

/// The state of a search: which elements are lost, and which must be kept.
struct Standing {
  explicit Standing(const CutModel& model)
      : link_lost(model.edges_of_link.size()), site_lost(model.managers.size()), kept(model.elements.size()) {}

  // 0 or 1 in a char: faster to read than a bit, and reading dominates
  std::vector<char> link_lost;  // by link
  std::vector<char> site_lost;  // by site
  std::vector<char> kept;       // by element
};

/// Connects a site that is up to another one that is up.
inline bool works(const CutArc& arc, const Standing& standing) {
  return standing.link_lost[at(arc.link)] == 0 && standing.site_lost[at(arc.to)] == 0;
}

/// Returns the elements of such a tree that are not kept, sorted; nullopt if no side has a majority. Subtracts its cost
/// from the steps, at most a few for each edge and each site with managers.
std::optional<std::vector<int>> majority_tree(const CutModel& model, const Standing& standing, std::int64_t& steps);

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

/// Sets of up to `within` elements, at most `cut_size`.
FoundCuts cuts_by_search(const CutModel& model, int within, std::int64_t steps);

}  // namespace planner::links
