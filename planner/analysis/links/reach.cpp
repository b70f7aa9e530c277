// Question: which sites still reach each other, and which side has the most managers?
// Model: routing.hpp. Idea: add each join that carries traffic to a set of connected components.
//
// Example: sites a b c d, links a–b, b–c, c–d. The loss of c leaves {a, b} and {d}: 0 0 −1 1.
//
// Cost: nearly linear in sites + joins; stops as soon as all sites are on one side.
#include "planner/analysis/links/reach.hpp"

#include <algorithm>
#include <cassert>

namespace planner::links {
namespace {

constexpr int kForestsFirst = 4;

}  // namespace

Outage::Outage(const Numbering& numbering)
    : numbering_(numbering),
      part_losses_(numbering.site_of_part.size(), 0),
      link_losses_(numbering.links, 0),
      parts_up_(at(numbering.sites), 0) {
  for (const int site : numbering.site_of_part) ++parts_up_[at(site)];
}

Outage::Outage(const Routing& routing, const std::vector<bool>& parts_down)
    : Outage(Numbering{routing.sites, routing.site_of_part, routing.links.size()}) {
  for (int part = 0; part < std::ssize(parts_down); ++part)
    if (parts_down[at(part)]) lose_parts(std::span(&part, 1));
}

Outage::Outage(const SiteMap& map, const std::vector<bool>& parts_down) : Outage(map.routing, parts_down) {
  numbering_.site_places = map.site_places;
  numbering_.part_places = map.part_places;
}

void Outage::lose_parts(std::span<const int> parts, int by) {
  for (const int part : parts) {
    const bool was_up = part_is_up(part);
    part_losses_[at(part)] += by;
    if (part_is_up(part) != was_up) parts_up_[at(numbering_.site_of_part[at(part)])] += was_up ? -1 : 1;
  }
}

void Outage::cut(const model::Topology& topology, model::PlaceIndex from, model::PlaceIndex to) {
  auto& sides = cuts_.emplace_back(topology.places.size(), 0);
  for (const model::PlaceIndex place : topology.places.indices()) {  // Outer places come first.
    if (const std::optional<model::PlaceIndex> parent = topology.places[place].parent) sides[place] = sides[*parent];
    if (place == from) sides[place] = 1;
    if (place == to) sides[place] = -1;
  }
}

bool Outage::cuts_apart(model::PlaceIndex a, model::PlaceIndex b) const {
  return std::ranges::any_of(cuts_, [&](const auto& sides) { return sides[a] * sides[b] < 0; });
}

std::vector<std::int8_t> Outage::sides_of_cuts(model::PlaceIndex place) const {
  std::vector<std::int8_t> of_place;
  of_place.reserve(cuts_.size());
  for (const auto& sides : cuts_) of_place.push_back(sides[place]);
  return of_place;
}

bool Outage::carries(int link, const Join& join) const {
  const auto is_up = [&](int site, int part) { return part < 0 ? site_is_up(site) : part_is_up(part); };
  const auto place_of = [&](int site, int part) {
    return part < 0 ? numbering_.site_places[at(site)] : numbering_.part_places[at(part)];
  };
  return is_up(join.from, join.from_part) && is_up(join.to, join.to_part) &&
         (link < 0 || link_losses_[at(link)] == 0) &&
         !(has_cuts() && cuts_apart(place_of(join.from, join.from_part), place_of(join.to, join.to_part)));
}

Sides::Sides(const Routing& routing)
    : site_of_part_(routing.site_of_part),
      part_of_manager_(routing.part_of_manager),
      components_(routing.sites),
      side_(at(routing.sites)),
      managers_(at(routing.sites)) {
  for (std::size_t link = 0; link < routing.links.size(); ++link)
    for (const Join& join : routing.links[link].joins) edges_.push_back({join, static_cast<int>(link)});
  // Specs list links place by place. Spanning forests first: `find` then ends early, whatever few places are lost.
  auto rest = edges_.begin();
  for (int forest = 0; forest < kForestsFirst; ++forest) {
    components_.remove_edges();
    for (auto edge = rest; edge != edges_.end(); ++edge)
      if (components_.add_edge(edge->join.from, edge->join.to)) std::iter_swap(edge, rest++);
  }
}

const std::vector<int>& Sides::find(const Outage& outage) {
  const auto sites = static_cast<int>(side_.size());
  components_.remove_edges();
  forest_.clear();
  int apart = 0;
  for (int site = 0; site < sites; ++site) apart += outage.site_is_up(site) ? 1 : 0;
  for (auto edge = edges_.begin(); edge != edges_.end() && apart > 1; ++edge) {
    if (!outage.carries(edge->link, edge->join) || !components_.add_edge(edge->join.from, edge->join.to)) continue;
    forest_.push_back(edge->join);
    --apart;
  }
  std::ranges::fill(side_, -1);
  for (int site = 0, count = 0; site < sites; ++site) {
    if (!outage.site_is_up(site)) continue;
    int& of_root = side_[at(components_.root_of(site))];
    if (of_root < 0) of_root = count++;
    side_[at(site)] = of_root;
  }
  return side_;
}

const std::vector<int>& Sides::managers(const Outage& outage, const std::vector<bool>& manager_up) {
  assert(manager_up.size() == part_of_manager_.size());
  find(outage);
  std::ranges::fill(managers_, 0);
  for (std::size_t manager = 0; manager < part_of_manager_.size(); ++manager) {
    const int part = part_of_manager_[manager];
    if (manager_up[manager] && outage.part_is_up(part)) ++managers_[at(side_[at(site_of_part_[at(part)])])];
  }
  return managers_;
}

int Sides::heaviest(const Outage& outage, const std::vector<bool>& manager_up) {
  return side_.empty() ? 0 : std::ranges::max(managers(outage, manager_up));
}

// Removes leaves without a manager from the forest, until none is left.
std::vector<bool> Sides::needed_parts(const Outage& outage) const {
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
    if (outage.part_is_up(part)) any_up[at(site_of_part_[at(part)])] = part;
  for (std::size_t i = 0; i < forest_.size(); ++i) {
    if (pruned[i]) continue;
    const Join& join = forest_[i];
    needed[at(join.from_part < 0 ? any_up[at(join.from)] : join.from_part)] = true;
    needed[at(join.to_part < 0 ? any_up[at(join.to)] : join.to_part)] = true;
  }
  return needed;
}

}  // namespace planner::links
