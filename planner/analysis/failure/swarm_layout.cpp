#include "planner/analysis/failure/swarm_layout.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::failure {
namespace {

std::int64_t nano(double cpus) { return std::llround(cpus * 1e9); }

/// `spec` is in Swarm's terms.
placement::Service converted(const model::Service& spec, const stackfile::Eligible& eligible) {
  placement::Service service;
  service.name = spec.name;
  service.global = spec.is_global();
  service.replicas = spec.count();
  service.preferences = model::values_of(spec.preferences);
  service.constraints = eligible.decided;
  service.nano_cpus = spec.reserved().nano_cpus();
  service.memory = *spec.reserved().memory;
  service.generic = spec.reserved().generic_amounts();
  for (const model::PortMapping& port : spec.ports)
    if (port.is_host() && port.published) service.ports.push_back({*port.protocol, *port.published});
  service.max_per_node = model::bounded(*spec.max_per_node);
  service.restarts = spec.restart_condition() != "none";
  if (spec.restart) service.max_attempts = model::bounded(*spec.restart->max_attempts);
  const model::UpdatePolicy update = stackfile::update_policy(spec);
  service.parallelism = model::bounded(update.parallelism.value_or(1));
  service.start_first = update.order == "start-first";
  return service;
}

class Builder {
 public:
  Builder(const model::Cluster& cluster, const Failure& failure, const Simulation& simulation)
      : topology_(cluster.topology), failure_(failure), levels_(model::level_labels(topology_)) {
    find_leaders_side(simulation);
    std::size_t count = 0;
    for (const model::Pool& pool : topology_.pools) count += at(pool.count);
    nodes_.reserve(count);  // what a growing vector leaves unused counts towards the limit of memory
    for (const model::PoolIndex pool : topology_.pools.indices()) add_pool(pool);
  }

  SwarmLayout build(const model::Cluster& cluster, const stackfile::Stack& stack) {
    std::vector<placement::Service> services;
    stackfile::EligibleNodes eligible(topology_);
    for (const model::Service& service : stack.services) services.push_back(converted(service, eligible.of(service)));
    constexpr const docker::EngineFact& hang = docker::engine_fact("nested-spread-hangs");
    result_.layout = placement::make_layout(std::move(nodes_), std::move(services),
                                            docker::holds_on_manager(hang, cluster.engines) != docker::Holds::yes);
    number_kinds();
    for (const model::Service& service : stack.services)
      if (!cluster.quorums.empty()) result_.votes.push_back(quorum_of(cluster, service) != nullptr);
    if (cluster.live && cluster.live->shows_tasks) add_running(*cluster.live, stack.services.size());
    return std::move(result_);
  }

 private:
  void add_running(const model::Live& live, std::size_t services);
  void find_leaders_side(const Simulation& simulation);
  void add_pool(model::PoolIndex index);
  void add_node(model::PoolIndex index, std::optional<model::NodeIndex> node);
  int zone_number(model::PlaceIndex place);
  void number_kinds();

  const model::Topology& topology_;
  const Failure& failure_;
  std::vector<std::string> levels_;
  IndexedVector<model::PlaceIndex, bool> out_of_reach_;  // empty if all are in reach
  std::vector<placement::Node> nodes_;
  IndexedVector<placement::NodeIndex, std::tuple<model::PoolIndex, bool, bool>> fates_;  // pool, down, drained
  SwarmLayout result_;
};

/// All nodes of a running Swarm are in the layout, in their order, and no service is split.
void Builder::add_running(const model::Live& live, std::size_t services) {
  result_.running.resize(services);
  result_.restarts.resize(services);
  for (const model::RunningTask& task : live.tasks) {
    const placement::ServiceIndex service(task.service);
    result_.running[service].emplace_back(task.node.value());
    if (!topology_.pools[topology_.nodes[task.node].pool].down) result_.restarts[service].push_back(task.restarts);
  }
}

/// If the Swarm is partitioned, the leader's side schedules, and the leader sees all other nodes as down.
void Builder::find_leaders_side(const Simulation& simulation) {
  if (simulation.sides.size() < 2 || !simulation.quorum || simulation.quorum->leaders.empty()) return;
  const model::PlaceIndex leader = model::place_of(topology_, simulation.quorum->leaders.front());
  out_of_reach_.assign(topology_.places.size(), true);
  for (const Side& side : simulation.sides)
    if (std::ranges::find(side.places, leader) != side.places.end())
      for (const model::PlaceIndex place : side.places) out_of_reach_[place] = false;
}

int Builder::zone_number(model::PlaceIndex place) {
  const model::PlaceIndex zone = model::ancestor(topology_, place, model::Level::zone).value_or(place);
  if (result_.zones.empty() || result_.zones.back() != zone)
    result_.zones.push_back(zone);  // pools of a zone are adjacent
  return static_cast<int>(result_.zones.size()) - 1;
}

void Builder::add_node(model::PoolIndex index, std::optional<model::NodeIndex> node) {
  const model::Pool& pool = topology_.pools[index];
  placement::Node fresh;
  fresh.zone = static_cast<int>(result_.zones.size()) - 1;
  fresh.attributes = stackfile::pool_attributes(topology_, index, levels_);
  if (node) fresh.attributes.host_name = topology_.nodes[*node].id;
  if (node && !topology_.nodes[*node].address.empty()) fresh.attributes.address = topology_.nodes[*node].address;
  if (pool.availability == model::Availability::drain) fresh.availability = placement::Availability::drain;
  if (pool.availability == model::Availability::pause) fresh.availability = placement::Availability::pause;
  if (pool.down) fresh.status = placement::Status::down;
  if (pool.cpus) fresh.nano_cpus = nano(*pool.cpus);
  fresh.memory = pool.memory;
  fresh.generic = pool.generic;
  const bool dead = !pool.down && (node ? failure_.down[*node] : failure_.down_pools[index]);
  const bool away = dead || (!pool.down && !out_of_reach_.empty() && out_of_reach_[pool.place]);
  const bool drained = !away && !pool.down && (node ? failure_.drained[*node] : failure_.drained_pools[index]);
  const placement::NodeIndex number(nodes_.size());
  if (dead) result_.dead.push_back(number);
  if (away) result_.down.push_back(number);
  if (drained) result_.drained.push_back(number);
  fates_.emplace_back(index, away, drained);
  nodes_.push_back(std::move(fresh));
}

void Builder::add_pool(model::PoolIndex index) {
  const model::Pool& pool = topology_.pools[index];
  if (pool.count == 0 && !pool.scaling) return;
  zone_number(pool.place);
  if (!pool.in_swarm) return;
  for (int i = 0; pool.scaling && i < pool.scaling->min; ++i) add_node(index, std::nullopt);
  for (const model::NodeIndex node : model::nodes_of(pool)) add_node(index, node);
}

/// Gives one kind number to nodes of a pool that fail alike and on which the same services may run.
void Builder::number_kinds() {
  std::map<std::tuple<model::PoolIndex, bool, bool, std::vector<int>>, int> kinds;
  IndexedVector<placement::NodeIndex, std::vector<int>> views(fates_.size());  // whose constraints the node meets
  for (int number = 0; const placement::View& view : result_.layout.views) {
    for (const placement::NodeIndex node : view.candidates())
      if (view.constraint[node]) views[node].push_back(number);
    ++number;
  }
  for (const placement::NodeIndex node : fates_.indices()) {
    const auto& [pool, down, drained] = fates_[node];
    result_.layout.nodes[node].kind =
        kinds.emplace(std::tuple(pool, down, drained, views[node]), static_cast<int>(kinds.size())).first->second;
  }
}

}  // namespace

SwarmLayout swarm_layout(const model::Cluster& cluster, const stackfile::Stack& stack, const Failure& failure,
                         const Simulation& simulation) {
  return Builder(cluster, failure, simulation).build(cluster, stack);
}

}  // namespace planner::failure
