#pragma once
// A few sites and links that together hold a majority: every cut contains one of them.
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

}  // namespace planner::links
