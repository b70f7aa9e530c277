// Question: which sites still reach each other, and which side has the most managers?
// Model: routing.hpp. Idea: disjoint sets. The lowest site of a set is its root, so one ascending pass numbers the
// sides. Path halving keeps paths short without ranks.
//
// Example: sites a b c d, links a–b, b–c, c–d. The loss of c leaves {a, b} and {d}: 0 0 −1 1.
//
// Cost: nearly linear in parts + joins, no allocation; stops as soon as all sites are on one side. Source: Tarjan and
// van Leeuwen, Worst-case analysis of set union algorithms, 1984.
#include "planner/links/sides.hpp"

#include <algorithm>
#include <cassert>
#include <cstddef>

#include "planner/text/index.hpp"

namespace planner::links {
namespace {

bool is_down(const std::vector<bool>& down, int index) { return !down.empty() && down[at(index)]; }

}  // namespace

Sides::Sides(const Routing& routing)
    : site_of_part_(routing.site_of_part),
      part_of_manager_(routing.part_of_manager),
      above_(at(routing.sites)),
      side_(at(routing.sites)),
      managers_(at(routing.sites)) {
  for (std::size_t link = 0; link < routing.links.size(); ++link)
    for (const Join& join : routing.links[link].joins) edges_.push_back({join, static_cast<int>(link)});
}

int Sides::root_of(int site) {
  while (above_[at(site)] != site) {
    above_[at(site)] = above_[at(above_[at(site)])];
    site = above_[at(site)];
  }
  return site;
}

bool Sides::unite(int a, int b) {
  a = root_of(a);
  b = root_of(b);
  if (a == b) return false;
  above_[at(std::max(a, b))] = std::min(a, b);
  return true;
}

const std::vector<int>& Sides::find(const RoutingLoss& loss) {
  assert(loss.parts.empty() || loss.parts.size() == site_of_part_.size());
  std::ranges::fill(above_, -1);
  forest_.clear();
  for (std::size_t part = 0; part < site_of_part_.size(); ++part)
    if (!is_down(loss.parts, static_cast<int>(part))) above_[at(site_of_part_[part])] = site_of_part_[part];
  auto apart = above_.size() - static_cast<std::size_t>(std::ranges::count(above_, -1));
  for (const auto& [join, link] : edges_) {
    if (apart <= 1) break;  // mostly after a few links
    if (is_down(loss.links, link) || above_[at(join.from)] < 0 || above_[at(join.to)] < 0) continue;
    if (join.from_part >= 0 && is_down(loss.parts, join.from_part)) continue;
    if (join.to_part >= 0 && is_down(loss.parts, join.to_part)) continue;
    if (!unite(join.from, join.to)) continue;
    forest_.push_back(join);
    --apart;
  }
  int count = 0;
  for (int site = 0; site < static_cast<int>(side_.size()); ++site) {
    const bool up = above_[at(site)] >= 0;
    const int root = up ? root_of(site) : -1;
    side_[at(site)] = !up ? -1 : root == site ? count++ : side_[at(root)];
  }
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
