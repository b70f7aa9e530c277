#include "tests/unit/analysis/edges/brute_edges.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace planner::test {
namespace {

bool within(const model::Topology& topology, model::PlaceIndex inner, model::PlaceIndex outer) {
  const std::string &a = topology.places[inner].id, &b = topology.places[outer].id;
  return a == b || a.starts_with(b + ".");
}

std::string link_name(const model::Cluster& cluster, const model::Link& link) {
  return cluster.topology.places[link.from].id + " - " + cluster.topology.places[link.to].id;
}

std::vector<const model::FailureDomain*> domains_in(const model::Topology& topology, const Lost& lost) {
  std::vector<const model::FailureDomain*> domains;
  for (const model::FailureDomain& domain : topology.domains)
    if (std::ranges::find(lost, domain.id) != lost.end()) domains.push_back(&domain);
  return domains;
}

}  // namespace

std::vector<std::string> BruteEdges::losses(std::string_view level) const {
  std::vector<std::string> names;
  for (const model::FailureDomain& domain : cluster_.topology.domains)
    if (level.empty() || domain.level == level) names.push_back(domain.id);
  if (level.empty() || level == "link")
    for (const model::Link& link : cluster_.links) names.push_back(link_name(cluster_, link));
  return names;
}

bool BruteEdges::zone_up(const Lost& lost, model::PlaceIndex zone) const {
  return std::ranges::none_of(domains_in(cluster_.topology, lost), [&](const model::FailureDomain* domain) {
    if (domain->place) return within(cluster_.topology, zone, *domain->place);
    return std::ranges::any_of(domain->whole_places,
                               [&](model::PlaceIndex place) { return within(cluster_.topology, zone, place); });
  });
}

/// A zone, or a region with a zone that is up.
bool BruteEdges::end_up(const Lost& lost, model::PlaceIndex end) const {
  const model::Place& place = cluster_.topology.places[end];
  if (place.level == model::Level::zone) return zone_up(lost, end);
  return std::ranges::any_of(place.children, [&](model::PlaceIndex zone) { return zone_up(lost, zone); });
}

std::set<model::NodeIndex> BruteEdges::nodes_down(const Lost& lost) const {
  std::set<model::NodeIndex> down;
  for (const model::FailureDomain* domain : domains_in(cluster_.topology, lost))
    for (const model::NodeIndex node : model::nodes_of(cluster_.topology, *domain)) down.insert(node);
  return down;
}

/// The first node with a public address passes packets on.
bool BruteEdges::relay_up(const Lost& lost, model::PlaceIndex region) const {
  for (const model::NodeIndex node : model::nodes_of(cluster_.topology.places[region]))
    if (!cluster_.topology.nodes[node].public_address.empty()) return !nodes_down(lost).contains(node);
  return false;
}

bool BruteEdges::has_entry(const Lost& lost, model::PlaceIndex region) const {
  const model::Topology& topology = cluster_.topology;
  const std::set<model::NodeIndex> down = nodes_down(lost);
  return std::ranges::any_of(model::nodes_of(topology.places[region]), [&](model::NodeIndex node) {
    return model::role_of(topology, node) == model::Role::loadbalancer && !down.contains(node);
  });
}

bool BruteEdges::takes_edge(const Lost& lost, model::PlaceIndex edge) const {
  return !end_up(lost, edge) || !has_entry(lost, edge);
}

bool BruteEdges::breaks(const Lost& lost, const BrutePath& path) const {
  for (const std::size_t link : path.links) {
    const model::Link& each = cluster_.links[link];
    if (std::ranges::find(lost, link_name(cluster_, each)) != lost.end()) return true;
    for (const model::PlaceIndex end : {each.from, each.to})
      if (cluster_.topology.places[end].level == model::Level::zone && !end_up(lost, end)) return true;
  }
  for (std::size_t i = 1; cluster_.network.wireguard_port && i + 1 < path.regions.size(); ++i)
    if (!relay_up(lost, path.regions[i])) return true;
  return std::ranges::any_of(path.regions, [&](model::PlaceIndex region) { return !end_up(lost, region); }) ||
         !has_entry(lost, path.regions.back());
}

void BruteEdges::walk(BrutePath& path, std::vector<BrutePath>& found) const {
  const model::Topology& topology = cluster_.topology;
  const model::PlaceIndex here = path.regions.back();
  const std::vector<model::PlaceIndex>& homes = topology.places[path.regions.front()].home;
  if (std::ranges::find(homes, here) != homes.end()) found.push_back(path);
  for (std::size_t i = 0; i < cluster_.links.size(); ++i)
    for (const bool forward : {true, false}) {
      const model::Link& link = cluster_.links[i];
      const model::PlaceIndex from = forward ? link.from : link.to, to = forward ? link.to : link.from;
      if (!within(topology, from, here) && !within(topology, here, from)) continue;
      for (const model::PlaceIndex next : topology.places.indices()) {
        if (topology.places[next].level != model::Level::region || topology.places[next].edge) continue;
        if (!within(topology, to, next) && !within(topology, next, to)) continue;
        if (std::ranges::find(path.regions, next) != path.regions.end()) continue;
        BrutePath longer = path;
        longer.links.push_back(i);
        longer.regions.push_back(next);
        longer.ms += link.rtt_ms.value_or(0);
        walk(longer, found);
      }
    }
}

std::vector<BrutePath> BruteEdges::paths(model::PlaceIndex edge) const {
  std::vector<BrutePath> found;
  BrutePath start{0, {}, {edge}};
  walk(start, found);
  if (!cluster_.network.wireguard_port) return found;
  std::map<model::PlaceIndex, const BrutePath*> shortest;  // by home
  for (const BrutePath& path : found)
    if (const BrutePath*& best = shortest[path.regions.back()]; best == nullptr || path.ms < best->ms) best = &path;
  std::vector<BrutePath> taken;
  std::ranges::copy_if(found, std::back_inserter(taken), [&](const BrutePath& path) {
    return path.regions == shortest.at(path.regions.back())->regions;
  });
  return taken;
}

int BruteEdges::separate(const std::vector<BrutePath>& paths) const {
  std::vector<std::set<std::string>> broken_by;  // of each path that serves
  for (const BrutePath& path : paths) {
    if (breaks({}, path)) continue;
    broken_by.emplace_back();
    for (const std::string_view level : {"region", "zone", "provider", "link"})
      for (const std::string& loss : losses(level))
        if (!takes_edge({loss}, path.regions.front()) && breaks({loss}, path)) broken_by.back().insert(loss);
  }
  const auto most = [&](const auto& self, std::size_t first, const std::set<std::string>& taken) -> int {
    int best = 0;
    for (std::size_t i = first; i < broken_by.size(); ++i) {
      std::set<std::string> all = taken;
      all.insert(broken_by[i].begin(), broken_by[i].end());
      if (all.size() == taken.size() + broken_by[i].size()) best = std::max(best, 1 + self(self, i + 1, all));
    }
    return best;
  };
  return most(most, 0, {});
}

}  // namespace planner::test
