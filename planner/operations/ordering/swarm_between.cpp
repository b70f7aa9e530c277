#include "planner/operations/ordering/swarm_between.hpp"

#include <map>
#include <string>
#include <utility>

#include "planner/base/model/node_labels.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"

namespace planner::migration {
namespace {

using PlacesById = std::map<std::string, model::PlaceIndex>;

/// Appends the places of `other` that `topology` lacks.
PlacesById add_places(const model::Topology& other, model::Topology& topology) {
  PlacesById known;
  for (const model::PlaceIndex place : topology.places.indices()) known.emplace(topology.places[place].id, place);
  for (const model::Place& place : other.places) {
    if (!known.try_emplace(place.id, topology.places.next()).second) continue;
    model::Place added;
    added.id = place.id;
    added.name = place.name;
    added.level = place.level;
    added.edge = place.edge;
    added.endpoint = place.endpoint;
    if (place.parent) added.parent = known.at(other.places[*place.parent].id);
    topology.places.push_back(std::move(added));
  }
  return known;
}

/// The pools stay, because places and domains refer to them.
void empty_pools_of_swarm(model::Topology& topology) {
  for (model::Pool& pool : topology.pools) {
    if (!pool.in_swarm) continue;
    pool.count = pool.node_count = 0;
    pool.scaling.reset();
  }
}

void add_autoscaled_pools(const model::Topology& target, const PlacesById& places, model::Topology& topology) {
  const std::vector<std::string> levels = model::level_labels(target);
  for (const model::PoolIndex index : target.pools.indices()) {
    model::Pool pool = target.pools[index];
    if (!pool.scaling || !pool.in_swarm) continue;
    pool.place = places.at(target.places[pool.place].id);
    pool.labels = model::labels_of_pool(target, index, levels);
    topology.pools.push_back(std::move(pool));
  }
}

model::Role role_of(const docker::NodeAttributes& node) {
  if (node.role == "manager") return model::Role::manager;
  return docker::label_of(node.labels, "role") == "loadbalancer" ? model::Role::loadbalancer : model::Role::worker;
}

}  // namespace

NodeStates::NodeStates(const model::Topology& topology) : topology_(topology) {
  const std::vector<std::string> levels = model::level_labels(topology);
  for (const model::PoolIndex pool : topology.pools.indices())
    pools_.push_back({stackfile::pool_attributes(topology, pool, levels), topology.pools[pool].availability});
}

NodeState NodeStates::of(model::NodeIndex node) const {
  const model::Node& named = topology_.nodes[node];
  return {stackfile::with_name(pools_[named.pool].attributes, named), pools_[named.pool].availability};
}

/// Each host gets a pool of its own. No step changes a machine, so it has the hardware of the start.
SwarmBetween::SwarmBetween(const Side& base, const Side& from, const Side& to, std::span<const Host> hosts)
    : cluster_(base.cluster) {
  const bool on_start = &base == &from;
  model::Topology& topology = cluster_.topology;
  const PlacesById places = add_places((on_start ? to : from).cluster.topology, topology);
  empty_pools_of_swarm(topology);
  topology.as_labelled = true;
  for (const Host& host : hosts) {
    const model::Topology& own = (host.from ? from : to).cluster.topology;
    const model::Node& node = own.nodes[host.from ? *host.from : *host.to];
    const std::optional<model::NodeIndex> in_base = on_start ? host.from : host.to;
    nodes_.push_back(in_base ? *in_base : topology.nodes.push_back(node));
    model::Pool pool = own.pools[node.pool];
    pool.place = places.at(host.place.empty() ? own.places[pool.place].id : host.place);
    pool.down = false;  // A host that is down counts as drained instead.
    pool.count = pool.node_count = 1;
    pool.first_node = nodes_.back();
    topology.nodes[nodes_.back()].pool = topology.pools.push_back(std::move(pool));
  }
  add_autoscaled_pools(to.cluster.topology, places, topology);
}

const model::Cluster& SwarmBetween::with(std::span<const NodeState> states) {
  model::Topology& topology = cluster_.topology;
  for (std::size_t host = 0; host < states.size(); ++host) {
    model::Pool& pool = topology.pools[topology.nodes[nodes_[host]].pool];
    pool.labels = states[host].attributes.labels;
    pool.role = role_of(states[host].attributes);
    pool.availability = states[host].availability;
  }
  return cluster_;
}

}  // namespace planner::migration
