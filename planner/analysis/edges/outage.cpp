#include "planner/analysis/edges/outage.hpp"

#include <algorithm>

namespace planner::edges {

Outage::Outage(const Network& network, const model::Topology& topology)
    : network_(network),
      topology_(topology),
      routes_(links::Outage::Numbering{static_cast<int>(network.regions.size()), network.region_of_zone,
                                       network.losses.size() - at(network.first_link_loss), network.regions,
                                       network.zones}),
      entry_losses_(network.entries.size(), 0),
      relay_losses_(network.relays.size(), 0),
      entries_in_(network.regions.size()) {
  for (std::size_t i = 0; i < network.entries.size(); ++i)
    entries_in_[at(network.entries[i].region)].push_back(static_cast<int>(i));
}

void Outage::count(const Loss& loss, int by) {
  if (loss.link >= 0) routes_.lose_link(loss.link, by);
  routes_.lose_parts(loss.zones, by);
  for (const int entry : loss.entries) entry_losses_[at(entry)] += by;
  for (const int region : loss.relays) relay_losses_[at(region)] += by;
}

/// An edge sends its own packets only.
bool Outage::passes_on(int region) const {
  if (!network_.tunnels || topology_.places[network_.regions[at(region)]].edge) return true;
  return network_.relays[at(region)] && relay_losses_[at(region)] == 0;
}

bool Outage::edge_up(int region) const {
  const std::vector<int>& entries = entries_in_[at(region)];
  const auto is_up = [&](int entry) { return entry_losses_[at(entry)] == 0; };
  return region_up(region) && (entries.empty() || std::ranges::any_of(entries, is_up));
}

bool Outage::works(int from, const Arc& arc) const {
  return routes_.carries(arc.link, {from, arc.to, arc.from_zone, arc.to_zone}) && passes_on(from);
}

bool Outage::serves(int home, int edge) const {
  return std::ranges::any_of(entries_in_[at(home)], [&](int entry) {
    return entry_losses_[at(entry)] == 0 &&
           !(routes_.has_cuts() &&
             routes_.cuts_apart(network_.zones[at(network_.entries[at(entry)].zone)], network_.regions[at(edge)]));
  });
}

}  // namespace planner::edges
