#include "planner/analysis/edges/outage.hpp"

#include <algorithm>

#include "planner/analysis/failure/failure.hpp"

namespace planner::edges {

Outage::Outage(const Network& network, const model::Topology& topology)
    : network_(network),
      topology_(topology),
      zone_losses_(network.zones.size(), 0),
      entry_losses_(network.entries.size(), 0),
      link_losses_(network.losses.size() - at(network.first_link_loss), 0),
      zones_up_(network.regions.size(), 0),
      entries_up_(network.regions.size(), 0),
      entries_(network.regions.size(), 0),
      relay_losses_(network.relays.size(), 0),
      entries_in_(network.regions.size()),
      cuts_{} {
  for (const int region : network.region_of_zone) ++zones_up_[at(region)];
  for (std::size_t i = 0; i < network.entries.size(); ++i) {
    const auto region = at(network.entries[i].region);
    ++entries_up_[region];
    ++entries_[region];
    entries_in_[region].push_back(static_cast<int>(i));
  }
}

void Outage::count(const Loss& loss, int by) {
  const auto changes = [by](int& losses) {  // +1: now up, −1: now down
    const bool was_up = losses == 0;
    losses += by;
    return static_cast<int>(losses == 0) - static_cast<int>(was_up);
  };
  if (loss.link >= 0) link_losses_[at(loss.link)] += by;
  for (const int zone : loss.zones) zones_up_[at(network_.region_of_zone[at(zone)])] += changes(zone_losses_[at(zone)]);
  for (const int entry : loss.entries)
    entries_up_[at(network_.entries[at(entry)].region)] += changes(entry_losses_[at(entry)]);
  for (const int region : loss.relays) relay_losses_[at(region)] += by;
}

/// An edge sends its own packets only.
bool Outage::passes_on(int region) const {
  if (!network_.tunnels || topology_.places[network_.regions[at(region)]].edge) return true;
  return network_.relays[at(region)] && relay_losses_[at(region)] == 0;
}

bool Outage::edge_up(int region) const {
  return region_up(region) && (entries_[at(region)] == 0 || entries_up_[at(region)] > 0);
}

bool Outage::cut_apart(model::PlaceIndex a, model::PlaceIndex b) const {
  return std::ranges::any_of(cuts_, [&](const auto& cut) {
    return (failure::place_inside(topology_, a, cut.first) && failure::place_inside(topology_, b, cut.second)) ||
           (failure::place_inside(topology_, a, cut.second) && failure::place_inside(topology_, b, cut.first));
  });
}

bool Outage::works(int from, const Arc& arc) const {
  if (arc.link >= 0 && link_losses_[at(arc.link)] > 0) return false;
  if (arc.from_zone >= 0 && zone_losses_[at(arc.from_zone)] > 0) return false;
  if (arc.to_zone >= 0 && zone_losses_[at(arc.to_zone)] > 0) return false;
  if (!region_up(from) || !region_up(arc.to) || !passes_on(from)) return false;
  if (cuts_.empty()) return true;
  const auto end = [&](int region, int zone) {
    return zone >= 0 ? network_.zones[at(zone)] : network_.regions[at(region)];
  };
  return !cut_apart(end(from, arc.from_zone), end(arc.to, arc.to_zone));
}

bool Outage::serves(int home, int edge) const {
  if (cuts_.empty() || entries_up_[at(home)] == 0) return entries_up_[at(home)] > 0;
  return std::ranges::any_of(entries_in_[at(home)], [&](int entry) {
    return entry_losses_[at(entry)] == 0 &&
           !cut_apart(network_.zones[at(network_.entries[at(entry)].zone)], network_.regions[at(edge)]);
  });
}

}  // namespace planner::edges
