// Shows the judge the hosts of both layouts as one Swarm, with the roles and labels that they have at each step.
#include "planner/analysis/migration/workload.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/application/spots.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"

namespace planner::migration {
namespace {

/// Adds the places of `other` that `topology` lacks, and returns where each of them is now.
IndexedVector<model::PlaceIndex, model::PlaceIndex> add_places(const model::Topology& other,
                                                               model::Topology& topology) {
  std::map<std::string, model::PlaceIndex> known;
  for (const model::PlaceIndex place : topology.places.indices()) known.emplace(topology.places[place].id, place);
  IndexedVector<model::PlaceIndex, model::PlaceIndex> now;
  for (model::Place place : other.places) {
    const auto [found, fresh] = known.try_emplace(place.id, topology.places.next());
    now.push_back(found->second);
    if (place.parent) place.parent = now[*place.parent];
    place.children.clear();
    if (fresh) topology.places.push_back(std::move(place));
  }
  return now;
}

bool leaves_data(const application::Part& part) {
  return part.tie == application::Tie::data || !part.data.doubt.empty() ||
         (part.tie == application::Tie::global && part.data.may_stay_behind());
}

/// What tells the judge that every task of a required service has data of its own.
std::vector<model::DataQuorum> with_separate_data(const model::Cluster& cluster) {
  std::set<std::string_view> required;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (cluster.roles[i].optional == model::Optional::no) required.insert(cluster.services[i].name);
  std::vector<model::DataQuorum> quorums;
  for (const model::DataQuorum& quorum : cluster.quorums)
    if (quorum.separate && required.contains(quorum.services.front())) quorums.push_back(quorum);
  return quorums;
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

Workload::Workload(const Side& from, const Side& to, const Hosts& hosts)
    : from_(from), to_(to), services_of_(&from), hosts_(hosts.hosts), members_(from.cluster, from.stack) {
  const NodeStates start(from.cluster.topology);
  for (const Host& host : hosts.hosts) {
    nodes_.push_back(host.from ? start.of(*host.from) : NodeState{});
    if (host.down) nodes_.back().availability = model::Availability::drain;
  }
  add_services(from);
  if (known())
    add_tasks(from, hosts);
  else
    add_services(to);
  cluster_.services = services_of_->cluster.services;
  cluster_.network = from.cluster.network;
  cluster_.quorums = with_separate_data(services_of_->cluster);
  parts();
  for (const Running& running : services_)
    if (!running.service->listed && leaves_data(*part_of_.at(running.service->declared_name())))
      keeping_data_.insert(running.name);
}

void Workload::add_services(const Side& side) {
  services_of_ = &side;
  for (const model::Service& service : side.stack.services)
    if (!service.placeholder && !service.is_job() && (service.is_global() || service.count() > 0))
      services_.push_back({stackfile::deployed_name(side.stack.name, service.name), &service,
                           docker::read_placement(service.constraints).constraints});
}

/// Host by host, so that their numbers are those of their spots; then the autoscaled pools of the target.
model::Topology Workload::topology_now() const {
  const model::Topology &start = from_.cluster.topology, &target = to_.cluster.topology;
  model::Topology now{
      .places = target.places, .pools = {}, .nodes = {}, .domains = {}, .levels = {}, .as_labelled = true};
  const IndexedVector<model::PlaceIndex, model::PlaceIndex> places = add_places(start, now);
  for (std::size_t i = 0; i < hosts_.size(); ++i) {
    const Host& host = hosts_[i];
    model::Node node = host.from ? start.nodes[*host.from] : target.nodes[*host.to];
    model::Pool pool = (host.from ? start : target).pools[node.pool];
    pool.place = host.to ? model::place_of(target, *host.to) : places[pool.place];
    pool.labels = nodes_[i].attributes.labels;
    pool.role = nodes_[i].attributes.role == "manager"                    ? model::Role::manager
                : docker::label_of(pool.labels, "role") == "loadbalancer" ? model::Role::loadbalancer
                                                                          : model::Role::worker;
    pool.availability = nodes_[i].availability;
    pool.down = false;  // such a host counts as drained
    pool.count = pool.node_count = 1;
    pool.first_node = now.nodes.next();
    node.pool = now.pools.push_back(std::move(pool));
    now.nodes.push_back(std::move(node));
  }
  const std::vector<std::string> levels = model::level_labels(target);
  for (const model::PoolIndex pool : target.pools.indices())
    if (target.pools[pool].scaling)
      now.pools[now.pools.push_back(target.pools[pool])].labels = model::labels_of_pool(target, pool, levels);
  return now;
}

const application::Application& Workload::parts() const {
  if (parts_) return *parts_;
  cluster_.topology = topology_now();
  parts_ = application::find_parts(cluster_, services_of_->stack);
  part_of_.clear();
  for (const application::Part& part : parts_->parts)
    if (part.kind == application::Kind::service) part_of_.emplace(part.id, &part);
  return *parts_;
}

void Workload::add_tasks(const Side& from, const Hosts& hosts) {
  if (!from.cluster.live || !from.cluster.live->shows_tasks) return;
  std::map<model::NodeIndex, std::size_t> host_of;
  for (std::size_t i = 0; i < hosts.hosts.size(); ++i)
    if (hosts.hosts[i].from) host_of.emplace(*hosts.hosts[i].from, i);
  std::map<std::string, std::set<std::size_t>> seen;
  for (const model::RunningTask& task : from.cluster.live->tasks)
    seen[from.cluster.services[task.service].name].insert(host_of.at(task.node));
  for (Running& running : services_) running.seen = seen[running.name];
}

bool Workload::allows(const Running& running, const NodeState& node) {
  return node.availability != model::Availability::drain && docker::may_run(node.attributes, running.constraints);
}

bool Workload::stops(const Running& running, std::size_t host, const NodeState& next) const {
  return (!running.seen || running.seen->contains(host)) && allows(running, nodes_[host]) && !allows(running, next);
}

void Workload::add_part(const Running& running, const application::Loss& loss, Effect& effect) const {
  using application::Cause;
  const application::Part& part = *part_of_.at(running.service->declared_name());
  const application::Hit hit{&part, application::outcome_of(*parts_, part, loss)};
  const Cause cause = hit.outcome.cause;
  if (cause == Cause::server) return;  // add_others names it
  if (hit.outcome.state == application::State::stops && cause == Cause::data)
    return effect.others.push_back(running.name + " would stop: " + application::why_it_stops(hit));
  const bool by_policy = part.tie == application::Tie::no_restart || part.tie == application::Tie::used_up;
  if (hit.outcome.state == application::State::stops && cause != Cause::room && cause != Cause::attempts &&
      cause != Cause::no_managers && (cause != Cause::too_few || !by_policy))
    return effect.stranded.push_back(running.name);
  if (hit.outcome.stops() && (cause == Cause::room || cause == Cause::too_few))
    effect.others.push_back(running.name + " may stop: " + application::why_it_stops(hit));
  if (!running.service->is_global() && part.members == 1) effect.single.push_back(running.name);
  if (leaves_data(part)) effect.data.push_back(running.name);
}

/// The parts that stop although none of their tasks does. A target without load balancers wants no entry.
void Workload::add_others(const application::Loss& loss, Effect& effect) const {
  const bool wants_entry = model::count_roles(to_.cluster.topology).loadbalancer > 0;
  const auto has_server = [&](const application::Group& group) {
    return application::count_in(group.servers, loss.down) > 0;
  };
  for (const application::Part& part : parts_->parts) {
    if (part.kind == application::Kind::entry ? !wants_entry : std::ranges::none_of(part.groups, has_server)) continue;
    if (const application::Hit hit{&part, application::outcome_of(*parts_, part, loss)}; hit.outcome.stops())
      effect.others.push_back(application::part_name(part) + " would stop: " + application::why_it_stops(hit));
  }
}

Effect Workload::effect(std::size_t host, const NodeState& next) const {
  Effect effect;
  const application::SpotIndex spot(host);
  application::Loss loss{{}, {{spot, spot + 1}}};
  const bool drains = next.availability == model::Availability::drain && nodes_[host].availability != next.availability;
  if (drains && !hosts_[host].to) loss.down = loss.without_tasks;  // it leaves next
  loss.without_tasks = application::united(loss.without_tasks, drained_);
  for (const Running& running : services_) {
    if (!stops(running, host, next)) continue;
    effect.stopped.push_back(running.name);
    parts();
    if (!running.service->per_place) add_part(running, loss, effect);
  }
  if (drains) parts();
  if (drains) add_others(loss, effect);
  if (hosts_[host].from) effect.quorums = members_.lost(*hosts_[host].from, effect.stopped);
  return effect;
}

void Workload::apply(std::size_t host, NodeState next) {
  std::vector<std::string> stopped;
  for (Running& running : services_) {
    if (!stops(running, host, next)) continue;
    stopped.push_back(running.name);
    running.seen.reset();
    if (parts_ && !running.service->listed && leaves_data(*part_of_.at(running.service->declared_name())))
      keeping_data_.insert(running.name);
  }
  if (hosts_[host].from) members_.stop(*hosts_[host].from, stopped);
  if (next.availability == model::Availability::drain && next.attributes.role == nodes_[host].attributes.role) {
    drained_ = application::united(drained_, {{application::SpotIndex(host), application::SpotIndex(host + 1)}});
  } else {
    parts_.reset();
    drained_.clear();
  }
  nodes_[host] = std::move(next);
}

failure::ApprovedState Workload::approved() const {
  failure::ApprovedState state = failure::approved_state(from_.cluster, from_.stack, members_.application());
  for (failure::ApprovedService& service : state.services) {
    service.hold.reset();  // no node comes back
    if (!service.has_data && !keeping_data_.contains(stackfile::deployed_name(from_.stack.name, service.name)))
      continue;
    service.mounts.reset();
    service.interchangeable = service.updatable = false;
  }
  for (failure::ApprovedQuorum& quorum : state.quorums)  // no step stops a host
    quorum.keep -= static_cast<int>(std::erase_if(quorum.seats, [](const auto& seat) { return seat.service.empty(); }));
  return state;
}

}  // namespace planner::migration
