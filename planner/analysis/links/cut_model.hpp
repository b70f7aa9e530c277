#pragma once
// The routing as the searches for partition cuts need it: sites with managers, links between them, numbered elements.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "planner/analysis/links/partition_cuts.hpp"
#include "planner/analysis/links/routing.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {

struct CutEdge {
  int from = 0;
  int to = 0;
  int link = 0;
};

/// An edge, seen from one end.
struct CutArc {
  int to = 0;
  int link = 0;
  int edge = 0;
};

/// The edges of a link are adjacent, one for each pair of sites. Links that cannot be in a minimal set have none.
struct CutModel {
  int majority = 0;
  bool held = false;          // some side has a majority before any loss
  std::vector<int> managers;  // by site
  std::vector<CutEdge> edges;
  std::vector<int> edges_of_link;        // count
  std::vector<int> first_arc;            // by site, with one extra entry: into arcs
  std::vector<CutArc> arcs;              // by site
  std::vector<int> element_of_link;      // −1: in no minimal set
  std::vector<int> element_of_site;      // −1: in no minimal set, or only links are searched
  std::vector<RoutingElement> elements;  // sorted by name: a lower number comes first
};

inline std::span<const CutArc> arcs_of(const CutModel& model, int site) {
  const auto begin = at(model.first_arc[at(site)]);
  const auto end = at(model.first_arc[at(site) + 1]);
  return {model.arcs.data() + begin, end - begin};
}

CutModel cut_model(const Routing& routing, const RoutingNames& names, bool sites_fail);

/// Sets as sorted element numbers, ordered by size, then by numbers; at most `listed_sets`.
struct FoundCuts {
  std::uint64_t count = 0;  // of the minimal sets, listed or not
  std::vector<std::vector<int>> listed;
  int sizes_done = 0;    // sizes up to this one are complete
  bool complete = true;  // all requested sizes are complete
};

/// Finds the sets of up to `within` elements. The model has at most 64 elements. Returns nullopt if the `steps` of the
/// decision diagram run out.
std::optional<FoundCuts> cuts_by_diagram(const CutModel& model, int within, std::int64_t steps);

}  // namespace planner::links
