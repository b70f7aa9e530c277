#include "planner/analysis/edges/network.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <unordered_map>

#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/analysis/links/measured_rtts.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/base/text/index.hpp"

namespace planner::edges {
namespace {

struct NetworkMaker {
  const model::Cluster& cluster;
  links::MeasuredRtts measured;
  Network network = {};
  IndexedVector<model::PlaceIndex, int> region_at;  // by place; −1 for a group
  IndexedVector<model::PlaceIndex, int> zone_at;    // by place; −1 for a group or region
  IndexedVector<model::PlaceIndex, int> loss_at;    // by place
  std::unordered_map<int, int> entry_of_node = {}, entry_of_pool = {};

  explicit NetworkMaker(const model::Cluster& all)
      : cluster(all),
        measured(all),
        region_at(all.topology.places.size(), -1),
        zone_at(all.topology.places.size(), -1),
        loss_at(all.topology.places.size(), -1) {}

  void add_places();
  void add_entries();
  void add_relays();
  void add_losses();
  void add_arcs();
  void add_edges();
  void add_tunnels();

 private:
  void add_entry(const Entry& entry) { network.entries.push_back(entry); }
  void add_inside(model::PlaceIndex place, std::vector<int> Loss::*part, int number);
  void add_declared(const model::FailureDomain& domain, Loss& loss) const;
  std::vector<model::PlaceIndex> ends_in_regions(model::PlaceIndex end) const;
  void add_arc(model::PlaceIndex from, model::PlaceIndex to, int link, std::optional<double> ms);
};

void NetworkMaker::add_places() {
  const model::Topology& topology = cluster.topology;
  for (const model::PlaceIndex i : topology.places.indices()) {  // outer places come first
    const model::Place& place = topology.places[i];
    if (place.level == model::Level::group) continue;
    if (place.level == model::Level::region || !place.parent) {
      region_at[i] = static_cast<int>(network.regions.size());
      network.regions.push_back(i);
      continue;
    }
    region_at[i] = region_at[*place.parent];
    zone_at[i] = zone_at[*place.parent];
    if (place.level == model::Level::rack) continue;
    zone_at[i] = static_cast<int>(network.zones.size());
    network.zones.push_back(i);
    network.region_of_zone.push_back(region_at[i]);
  }
}

void NetworkMaker::add_entries() {
  const model::Topology& topology = cluster.topology;
  const application::BalancerReach reach = application::find_balancer_reach(cluster);
  for (const model::PoolIndex i : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[i];
    if (pool.role != model::Role::loadbalancer || (pool.in_swarm && pool.availability == model::Availability::drain))
      continue;
    const Entry entry{region_at[pool.place], zone_at[pool.place], {}, {}};
    if (pool.scaling && pool.count > 0 && reach.answers(topology, i, std::nullopt)) {
      entry_of_pool.emplace(i.value(), static_cast<int>(network.entries.size()));
      add_entry({entry.region, entry.zone, {}, i});
    }
    for (const model::NodeIndex node : model::nodes_of(pool)) {
      if (!reach.answers(topology, i, node)) continue;
      entry_of_node.emplace(node.value(), static_cast<int>(network.entries.size()));
      add_entry({entry.region, entry.zone, node, {}});
    }
  }
  for (std::size_t zone = 0; zone < network.zones.size(); ++zone)
    for (std::optional<model::PlaceIndex> here = network.zones[zone]; here; here = topology.places[*here].parent)
      if (!topology.places[*here].endpoint.empty()) {
        add_entry({network.region_of_zone[zone], static_cast<int>(zone), {}, {}});
        break;
      }
}

void NetworkMaker::add_relays() {
  network.tunnels = links::has_tunnels(cluster);
  if (!network.tunnels) return;
  for (const model::PlaceIndex region : network.regions)
    network.relays.push_back(links::relay_of(cluster.topology, region));
}

/// Adds a zone, an entry or a relay to the losses of the places around it.
void NetworkMaker::add_inside(model::PlaceIndex place, std::vector<int> Loss::*part, int number) {
  for (std::optional<model::PlaceIndex> here = place; here; here = cluster.topology.places[*here].parent)
    (network.losses[at(loss_at[*here])].*part).push_back(number);
}

void NetworkMaker::add_declared(const model::FailureDomain& domain, Loss& loss) const {
  for (const model::PlaceIndex place : domain.whole_places) {
    const Loss& whole = network.losses[at(loss_at[place])];
    loss.zones.insert(loss.zones.end(), whole.zones.begin(), whole.zones.end());
    loss.entries.insert(loss.entries.end(), whole.entries.begin(), whole.entries.end());
    loss.relays.insert(loss.relays.end(), whole.relays.begin(), whole.relays.end());
  }
  for (std::size_t region = 0; region < network.relays.size(); ++region)
    if (network.relays[region] && std::ranges::find(domain.nodes, *network.relays[region]) != domain.nodes.end())
      loss.relays.push_back(static_cast<int>(region));
  for (const model::NodeIndex node : domain.nodes)
    if (const auto found = entry_of_node.find(node.value()); found != entry_of_node.end())
      loss.entries.push_back(found->second);
  for (const model::PoolIndex pool : domain.pools)
    if (const auto found = entry_of_pool.find(pool.value()); found != entry_of_pool.end())
      loss.entries.push_back(found->second);
}

void sort_unique(std::vector<int>& numbers) {
  std::ranges::sort(numbers);
  numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
}

void NetworkMaker::add_losses() {
  const model::Topology& topology = cluster.topology;
  for (const model::DomainIndex i : topology.domains.indices()) {
    if (topology.domains[i].place) loss_at[*topology.domains[i].place] = i.value();
    network.losses.push_back({i, -1, {}, {}, {}});
  }
  for (std::size_t zone = 0; zone < network.zones.size(); ++zone)
    add_inside(network.zones[zone], &Loss::zones, static_cast<int>(zone));
  for (std::size_t i = 0; i < network.entries.size(); ++i) {
    const Entry& entry = network.entries[i];
    const std::optional<model::PoolIndex> pool = entry.node ? topology.nodes[*entry.node].pool : entry.pool;
    add_inside(pool ? topology.pools[*pool].place : network.zones[at(entry.zone)], &Loss::entries, static_cast<int>(i));
  }
  for (std::size_t region = 0; region < network.relays.size(); ++region)
    if (const std::optional<model::NodeIndex> relay = network.relays[region])
      add_inside(model::place_of(topology, *relay), &Loss::relays, static_cast<int>(region));
  for (const model::DomainIndex i : topology.domains.indices())
    if (!topology.domains[i].place) add_declared(topology.domains[i], network.losses[at(i.value())]);
  network.first_link_loss = static_cast<int>(network.losses.size());
  for (std::size_t link = 0; link < cluster.links.size(); ++link)
    network.losses.push_back({{}, static_cast<int>(link), {}, {}, {}});
  network.losses_in.resize(network.regions.size());
  for (std::size_t i = 0; i < network.losses.size(); ++i) {
    Loss& loss = network.losses[i];
    sort_unique(loss.zones);
    sort_unique(loss.entries);
    sort_unique(loss.relays);
    for (const int zone : loss.zones)
      network.losses_in[at(network.region_of_zone[at(zone)])].push_back(static_cast<int>(i));
    for (const int entry : loss.entries)
      network.losses_in[at(network.entries[at(entry)].region)].push_back(static_cast<int>(i));
    for (const int region : loss.relays) network.losses_in[at(region)].push_back(static_cast<int>(i));
  }
  for (std::vector<int>& losses : network.losses_in) sort_unique(losses);
}

/// A link to a group ends in each of its regions.
std::vector<model::PlaceIndex> NetworkMaker::ends_in_regions(model::PlaceIndex end) const {
  const model::Place& place = cluster.topology.places[end];
  return place.level == model::Level::group ? place.children : std::vector{end};
}

void NetworkMaker::add_arc(model::PlaceIndex from, model::PlaceIndex to, int link, std::optional<double> ms) {
  if (cluster.topology.places[to].edge || region_at[from] == region_at[to]) return;
  const links::LinkRtt rtt = links::link_rtt(cluster.topology, measured, ms, from, to);
  network.arcs[at(region_at[from])].push_back({region_at[to], link, zone_at[from], zone_at[to], rtt.ms, rtt.estimated});
}

void NetworkMaker::add_arcs() {
  network.arcs.resize(network.regions.size());
  for (std::size_t i = 0; i < cluster.links.size(); ++i) {
    const model::Link& link = cluster.links[i];
    for (const model::PlaceIndex from : ends_in_regions(link.from))
      for (const model::PlaceIndex to : ends_in_regions(link.to)) {
        add_arc(from, to, static_cast<int>(i), link.rtt_ms);
        add_arc(to, from, static_cast<int>(i), link.rtt_ms);
      }
  }
  if (!cluster.links.empty()) return;
  for (const Edge& edge : network.edges)
    for (const int home : edge.homes)
      add_arc(network.regions[at(edge.region)], network.regions[at(home)], -1, std::nullopt);
}

void NetworkMaker::add_edges() {
  for (std::size_t region = 0; region < network.regions.size(); ++region) {
    const model::Place& place = cluster.topology.places[network.regions[region]];
    if (!place.edge) continue;
    Edge edge{static_cast<int>(region), {}};
    for (const model::PlaceIndex home : place.home)
      if (std::ranges::find(edge.homes, region_at[home]) == edge.homes.end()) edge.homes.push_back(region_at[home]);
    network.edges.push_back(std::move(edge));
  }
}

/// The regions of TunnelWays are numbered like ours.
void NetworkMaker::add_tunnels() {
  if (!network.tunnels) return;
  const links::TunnelWays ways = links::tunnel_ways(cluster);
  for (Edge& edge : network.edges) {
    for (const int home : edge.homes) {
      int here = edge.region;
      for (const int next : links::regions_on_way(ways, here, home)) {
        edge.tunnels.emplace_back(here, next);
        here = next;
      }
    }
    std::ranges::sort(edge.tunnels);
  }
}

}  // namespace

Network map_network(const model::Cluster& cluster) {
  NetworkMaker maker(cluster);
  maker.add_places();
  maker.add_entries();
  maker.add_relays();
  maker.add_losses();
  maker.add_edges();
  maker.add_arcs();
  maker.add_tunnels();
  return std::move(maker.network);
}

bool may_take(const Network& network, const Edge& edge, int from, int to) {
  return !network.tunnels || std::ranges::binary_search(edge.tunnels, std::pair(from, to));
}

Loss loss_of_node(const Network& network, model::NodeIndex node) {
  Loss loss;
  for (std::size_t i = 0; i < network.entries.size(); ++i)
    if (network.entries[i].node == node) loss.entries.push_back(static_cast<int>(i));
  for (std::size_t region = 0; region < network.relays.size(); ++region)
    if (network.relays[region] == node) loss.relays.push_back(static_cast<int>(region));
  return loss;
}

std::string name_of(const model::Cluster& cluster, const Loss& loss) {
  if (loss.domain) return cluster.topology.domains[*loss.domain].id;
  const model::Link& link = cluster.links[at(loss.link)];
  return fmt::format("{} - {}", cluster.topology.places[link.from].id, cluster.topology.places[link.to].id);
}

}  // namespace planner::edges
