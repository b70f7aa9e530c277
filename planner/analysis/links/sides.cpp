// Question: which sites still reach each other, and which side has the most managers?
// Model: routing.hpp. Idea: disjoint sets. The lowest site of a set is its root, so one ascending pass numbers the
// sides. Path halving keeps paths short without ranks.
//
// Example: sites a b c d, links a–b, b–c, c–d. The loss of c leaves {a, b} and {d}: 0 0 −1 1.
//
// Cost: nearly linear in parts + joins, no allocation; stops as soon as all sites are on one side. Source: Tarjan and
// van Leeuwen, Worst-case analysis of set union algorithms, 1984.
#include "planner/analysis/links/sides.hpp"

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <numeric>

#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

constexpr int kForestsFirst = 4;

inline bool is_down(const std::vector<bool>& down, int index) { return !down.empty() && down[at(index)]; }

inline int root_of(int* above, int site) {
  while (above[site] != site) {
    above[site] = above[above[site]];
    site = above[site];
  }
  return site;
}

}  // namespace

Sides::Sides(const Routing& routing)
    : site_of_part_(routing.site_of_part),
      part_of_manager_(routing.part_of_manager),
      above_(at(routing.sites)),
      side_(at(routing.sites)),
      managers_(at(routing.sites)) {
  for (std::size_t link = 0; link < routing.links.size(); ++link)
    for (const Join& join : routing.links[link].joins) edges_.push_back({join, static_cast<int>(link)});
  // Specs list links place by place. Spanning forests first: `find` then ends early, whatever few places are lost.
  auto rest = edges_.begin();
  for (int forest = 0; forest < kForestsFirst; ++forest) {
    std::iota(above_.begin(), above_.end(), 0);
    for (auto edge = rest; edge != edges_.end(); ++edge) {
      const int from = root_of(above_.data(), edge->join.from), to = root_of(above_.data(), edge->join.to);
      if (from == to) continue;
      above_[at(from)] = to;
      std::iter_swap(edge, rest++);
    }
  }
}

const std::vector<int>& Sides::find(const RoutingLoss& loss) {
  assert(loss.parts.empty() || loss.parts.size() == site_of_part_.size());
  std::ranges::fill(above_, -1);
  forest_.clear();
  int* const above = above_.data();  // searches spend their time here
  std::size_t apart = 0;
  for (int part = 0; const int site : site_of_part_) {
    if (is_down(loss.parts, part++) || above[site] >= 0) continue;
    above[site] = site;
    ++apart;
  }
  for (const auto& [join, link] : edges_) {
    if (apart <= 1) break;  // mostly after a few links
    if (above[join.from] < 0 || above[join.to] < 0) continue;
    const int from = root_of(above, join.from), to = root_of(above, join.to);
    if (from == to || is_down(loss.links, link)) continue;
    if (join.from_part >= 0 && is_down(loss.parts, join.from_part)) continue;
    if (join.to_part >= 0 && is_down(loss.parts, join.to_part)) continue;
    above[std::max(from, to)] = std::min(from, to);
    forest_.push_back(join);
    --apart;
  }
  int* const side = side_.data();
  for (int site = 0, count = 0; site < static_cast<int>(side_.size()); ++site)
    side[site] = above[site] < 0 ? -1 : above[site] == site ? count++ : side[above[site]];
  return side_;
}

int Sides::heaviest(const RoutingLoss& loss, const std::vector<bool>& manager_up) {
  assert(manager_up.size() == part_of_manager_.size());
  find(loss);
  std::ranges::fill(managers_, 0);
  int most = 0;
  for (std::size_t manager = 0; manager < part_of_manager_.size(); ++manager) {
    const int part = part_of_manager_[manager];
    if (!manager_up[manager] || is_down(loss.parts, part)) continue;
    most = std::max(most, ++managers_[at(side_[at(site_of_part_[at(part)])])]);
  }
  return most;
}

// Removes leaves without a manager from the forest, until none is left.
std::vector<bool> Sides::needed_parts(const RoutingLoss& loss) const {
  std::vector<bool> needed(site_of_part_.size(), false), pruned(forest_.size(), false);
  std::vector<int> ends(side_.size(), 0);
  std::vector<std::size_t> joins(side_.size(), 0);  // their numbers XORed: for a leaf, its one join
  const auto count = [&](std::size_t join, int by) {
    for (const int site : {forest_[join].from, forest_[join].to}) {
      ends[at(site)] += by;
      joins[at(site)] ^= join;
    }
  };
  for (std::size_t join = 0; join < forest_.size(); ++join) count(join, 1);
  for (const int part : part_of_manager_) {
    needed[at(part)] = true;
    ends[at(site_of_part_[at(part)])] += 2;
  }
  for (std::size_t leaf = 0; leaf < ends.size(); ++leaf)
    for (std::size_t site = leaf; ends[site] == 1;) {
      const std::size_t join = joins[site];
      pruned[join] = true;
      count(join, -1);
      site = at(forest_[join].from + forest_[join].to) - site;
    }
  std::vector<int> any_up(side_.size(), 0);
  for (int part = 0; part < std::ssize(site_of_part_); ++part)
    if (!is_down(loss.parts, part)) any_up[at(site_of_part_[at(part)])] = part;
  for (std::size_t i = 0; i < forest_.size(); ++i) {
    if (pruned[i]) continue;
    const Join& join = forest_[i];
    needed[at(join.from_part < 0 ? any_up[at(join.from)] : join.from_part)] = true;
    needed[at(join.to_part < 0 ? any_up[at(join.to)] : join.to_part)] = true;
  }
  return needed;
}

std::vector<int> sides(const Routing& routing, const RoutingLoss& loss) { return Sides(routing).find(loss); }

RoutingGraph graph_of(const Routing& routing) {
  RoutingGraph result{{routing.sites, {}}, {}};
  for (std::size_t link = 0; link < routing.links.size(); ++link)
    for (const Join& join : routing.links[link].joins) {
      result.graph.edges.emplace_back(join.from, join.to);
      result.link_of_edge.push_back(static_cast<int>(link));
    }
  return result;
}

}  // namespace planner::links
