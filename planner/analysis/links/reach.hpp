#pragma once
// Says whether traffic passes a link during an outage, and which sites then reach each other. The quorum, the services
// and the edges all ask here.
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/links/routing.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/graph/components.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {

/// Has what is down and what is cut. Losses may overlap, and each can be taken back with `by` = −1.
class Outage {
 public:
  /// Numbers the sites, their parts and the links. Only cuts need the places. The lists must outlive the outage.
  struct Numbering {
    int sites = 0;
    std::span<const int> site_of_part;
    std::size_t links = 0;
    std::span<const model::PlaceIndex> site_places = {}, part_places = {};
  };

  explicit Outage(const Numbering& numbering);
  /// `parts_down` is empty, or has a flag for each part.
  explicit Outage(const Routing& routing, const std::vector<bool>& parts_down = {});
  explicit Outage(const SiteMap& map, const std::vector<bool>& parts_down = {});

  void lose_parts(std::span<const int> parts, int by = 1);
  void lose_link(int link, int by = 1) { link_losses_[at(link)] += by; }
  /// Stops all traffic between two places, on every route.
  void cut(const model::Topology& topology, model::PlaceIndex from, model::PlaceIndex to);

  bool part_is_up(int part) const { return part_losses_[at(part)] == 0; }
  /// A site is up while one of its parts is.
  bool site_is_up(int site) const { return parts_up_[at(site)] > 0; }
  bool has_cuts() const { return !cuts_.empty(); }
  bool cuts_apart(model::PlaceIndex a, model::PlaceIndex b) const;
  /// Has a number for each cut: 1 if the place is inside its first place, −1 if inside its second, and 0 otherwise.
  std::vector<std::int8_t> sides_of_cuts(model::PlaceIndex place) const;

  /// Returns true if the link, both sites and the parts that the join names are up, and no cut separates its ends.
  /// The link −1 is never lost.
  bool carries(int link, const Join& join) const;

 private:
  Numbering numbering_;
  std::vector<int> part_losses_, link_losses_;
  std::vector<int> parts_up_;  // by site
  std::vector<IndexedVector<model::PlaceIndex, std::int8_t>> cuts_;
};

/// A side is a set of sites that reach each other along links. Finds them without allocating, since searches ask
/// hundreds of thousands of times.
class Sides {
 public:
  explicit Sides(const Routing& routing);

  /// The side of each site, −1 if the site is down. Sides are numbered from 0 by their lowest site. Valid until the
  /// next call.
  const std::vector<int>& find(const Outage& outage);

  /// The managers on each side. `manager_up` by manager; a manager in a part that is down always counts as down. Valid
  /// until the next call.
  const std::vector<int>& managers(const Outage& outage, const std::vector<bool>& manager_up);
  /// The most managers on one side.
  int heaviest(const Outage& outage, const std::vector<bool>& manager_up);

  /// By part: whether the sides that were last found for this outage connect their managers through it. The loss of
  /// other parts separates no managers.
  std::vector<bool> needed_parts(const Outage& outage) const;

 private:
  struct Edge {
    Join join;
    int link = 0;
  };

  std::vector<int> site_of_part_;
  std::vector<int> part_of_manager_;
  std::vector<Edge> edges_;
  graph::Components components_;
  std::vector<Join> forest_;  // the joins that united two sides
  std::vector<int> side_;
  std::vector<int> managers_;  // by side
};

}  // namespace planner::links
