// Question: how many requests cross a zone or a region between the load balancer and the task?
// Model: the mesh takes the tasks of a service in turn, wherever they are. Each load balancer gets equally many
// requests; without load balancers each node does. Tasks are divided evenly among the values of the first label of the
// spread, and among the nodes of each value. With few replicas that is the mean over all placements.
//
// Example: three zones with a load balancer and a third of the tasks each. Two of three requests leave their zone.
//
// Cost: services times pools. Source: https://docs.docker.com/engine/swarm/ingress/
#include <algorithm>
#include <map>

#include "planner/analysis/capacity/stack_room.hpp"
#include "planner/analysis/edges/endpoints.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/node_labels.hpp"

namespace planner::edges {
namespace {

using PoolShares = std::map<model::PoolIndex, double>;
using PlaceShares = std::map<model::PlaceIndex, double>;

/// The shares of the places of a level, which add up to 1.
PlaceShares shares_by(const model::Topology& topology, const PoolShares& pools, model::Level level) {
  double sum = 0;
  for (const auto& [pool, share] : pools) sum += share;
  PlaceShares places;
  for (const auto& [pool, share] : pools)
    places[*model::ancestor(topology, topology.pools[pool].place, level)] += share / sum;
  return places;
}

PoolShares arriving(const model::Topology& topology) {
  PoolShares balancers, all;
  for (const model::PoolIndex index : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[index];
    if (!pool.in_swarm || pool.count == 0 || pool.availability == model::Availability::drain) continue;
    all[index] = pool.count;
    if (pool.role == model::Role::loadbalancer) balancers[index] = pool.count;
  }
  return balancers.empty() ? all : balancers;
}

PoolShares running(const model::Topology& topology, const model::Service& service, const capacity::StackRoom& room) {
  constexpr std::string_view of_nodes = "node.labels.";
  const bool spread = !service.preferences.empty() && service.preferences.front()->starts_with(of_nodes);
  const std::string label = spread ? service.preferences.front()->substr(of_nodes.size()) : "";
  const std::vector<std::string> levels = model::level_labels(topology);
  std::map<std::string, std::vector<capacity::RoomRun>> branches;
  for (const capacity::RoomRun& run : room.runs)
    if (run.count > 0)
      branches[std::string(docker::label_of(model::labels_of_pool(topology, run.pool, levels), label))].push_back(run);
  PoolShares shares;
  for (const auto& [value, runs] : branches) {
    double nodes = 0;
    for (const capacity::RoomRun& run : runs) nodes += run.count;
    for (const capacity::RoomRun& run : runs) shares[run.pool] += run.count / nodes;
  }
  return shares;
}

double leaving(const PlaceShares& requests, const PlaceShares& tasks) {
  double share = 0;
  for (const auto& [from, arrived] : requests) {
    const auto there = tasks.find(from);
    share += arrived * (there == tasks.end() ? 1 : tasks.size() == 1 ? 0 : 1 - there->second);
  }
  return std::min(share, 1.0);
}

}  // namespace

std::vector<MeshTraffic> mesh_traffic(const model::Cluster& cluster, const stackfile::Stack& stack) {
  if (cluster.control != model::Control::centralized || cluster.live || !cluster.has_layout()) return {};
  std::vector<model::Service> published;
  for (const model::Service& each : stack.services)
    if (!each.placeholder && stackfile::is_on_mesh(each)) published.push_back(each);
  if (published.empty()) return {};
  const model::Topology& topology = cluster.topology;
  const PoolShares requests = arriving(topology);
  const PlaceShares zones = shares_by(topology, requests, model::Level::zone),
                    regions = shares_by(topology, requests, model::Level::region);
  const std::vector<capacity::StackRoom> rooms = capacity::rooms_of(topology, published);
  std::vector<MeshTraffic> all;
  for (std::size_t i = 0; i < published.size(); ++i) {
    const PoolShares tasks = running(topology, published[i], rooms[i]);
    if (tasks.empty()) continue;
    const PlaceShares by_region = shares_by(topology, tasks, model::Level::region);
    all.push_back({published[i].name,
                   {},
                   leaving(zones, shares_by(topology, tasks, model::Level::zone)),
                   leaving(regions, by_region)});
    for (const auto& [region, share] : by_region) all.back().regions.push_back(region);
  }
  return all;
}

}  // namespace planner::edges
