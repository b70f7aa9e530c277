#include "planner/analysis/stops/swarm_copy.hpp"

#include <map>
#include <string>
#include <utility>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"

namespace planner::stops {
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
SwarmCopy::SwarmCopy(const migration::Side& base, const migration::Side& from, const migration::Side& to,
                     std::span<const migration::Host> hosts)
    : base_(base), from_(from), to_(to), hosts_(hosts), cluster_(base.cluster) {
  const bool on_start = has_deployed_services();
  const NodeStates start(from.cluster.topology);
  model::Topology& topology = cluster_.topology;
  const PlacesById places = add_places((on_start ? to : from).cluster.topology, topology);
  empty_pools_of_swarm(topology);
  topology.as_labelled = true;
  for (const migration::Host& host : hosts) {
    states_.push_back(host.from ? start.of(*host.from) : NodeState{});
    if (host.down) states_.back().availability = model::Availability::drain;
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

void SwarmCopy::copy_states() const {
  model::Topology& topology = cluster_.topology;
  for (std::size_t host = 0; host < states_.size(); ++host) {
    model::Pool& pool = topology.pools[topology.nodes[nodes_[host]].pool];
    pool.labels = states_[host].attributes.labels;
    pool.role = role_of(states_[host].attributes);
    pool.availability = states_[host].availability;
  }
}

migration::Side SwarmCopy::start() const {
  if (has_deployed_services()) return from_;
  copy_states();
  return {from_.file, cluster_, to_.stack};
}

bool SwarmCopy::was_idle(std::size_t host) const {
  const model::Topology& start = from_.cluster.topology;
  return hosts_[host].down ||
         start.pools[start.nodes[hosts_[host].from.value()].pool].availability == model::Availability::drain;
}

void SwarmCopy::apply(std::size_t host, NodeState next, const std::vector<std::string>& stopped) {
  const application::HostRuns here = runs_of(nodes_[host]);
  for (const std::string& service : stopped) {
    application::HostRuns& hosts = stopped_on_[service];
    if (hosts_[host].from) hosts = application::united(hosts, here);
  }
  if (next.availability == model::Availability::drain && next.attributes.role == states_[host].attributes.role) {
    drained_ = application::united(drained_, here);
  } else {
    application_.reset();
    drained_.clear();
  }
  states_[host] = std::move(next);
  has_changed_ = true;
}

const application::HostRuns* SwarmCopy::stopped_on(const std::string& service) const {
  const auto found = stopped_on_.find(service);
  return found == stopped_on_.end() ? nullptr : &found->second;
}

const std::shared_ptr<const application::Application>& SwarmCopy::application() const {
  if (application_ != nullptr) return application_;
  copy_states();
  application_ = std::make_shared<const application::Application>(
      application::find_parts(cluster_, base_.stack, application::Placed::anew));
  return application_;
}

application::HostRuns runs_of(model::NodeIndex node) {
  const application::HostIndex host = application::host_of(node);
  return {{host, host + 1}};
}

}  // namespace planner::stops
