#include "tests/support/layout.hpp"

#include <algorithm>

#include "planner/base/text/index.hpp"

namespace planner::test {
namespace {

model::PlaceIndex place_at(model::Topology& topology, const std::string& id, model::Level level,
                           std::optional<model::PlaceIndex> parent, int line) {
  for (const model::PlaceIndex i : topology.places.indices())
    if (topology.places[i].id == id) return i;
  model::Place place;
  place.id = id;
  place.name = id.substr(id.rfind('.') == std::string::npos ? 0 : id.rfind('.') + 1);
  place.level = level;
  place.parent = parent;
  place.where = {line, 1, 1};
  place.first_node = topology.nodes.next();
  place.first_pool = topology.pools.next();
  const model::PlaceIndex index = topology.places.push_back(place);
  if (parent) topology.places[*parent].children.push_back(index);
  return index;
}

void add_pool(model::Topology& topology, model::PlaceIndex zone, model::Role role, int count, bool drained,
              bool in_swarm) {
  if (count == 0) return;
  model::Pool pool;
  pool.place = zone;
  pool.role = role;
  pool.availability = drained ? model::Availability::drain : model::Availability::active;
  pool.in_swarm = in_swarm;
  pool.count = pool.node_count = count;
  pool.first_node = topology.nodes.next();
  pool.where = topology.places[zone].where;
  std::string prefix = topology.places[zone].id;
  std::replace(prefix.begin(), prefix.end(), '.', '-');
  const model::PoolIndex index = topology.pools.push_back(pool);
  for (int i = 1; i <= count; ++i)
    topology.nodes.push_back(
        {prefix + "-" + std::string(model::name_of(role)) + "-" + std::to_string(i), index, "", ""});
  for (std::optional<model::PlaceIndex> up = zone; up; up = topology.places[*up].parent) {
    topology.places[*up].node_count += count;
    topology.places[*up].pool_count += 1;
  }
}

std::vector<std::string> prefixes(const std::string& id) {
  std::vector<std::string> result;
  for (std::size_t dot = id.find('.'); dot != std::string::npos; dot = id.find('.', dot + 1))
    result.push_back(id.substr(0, dot));
  result.push_back(id);
  return result;
}

void finish(model::Cluster& cluster) {
  model::Topology& topology = cluster.topology;
  for (const model::PlaceIndex i : topology.places.indices()) {
    const model::Place& place = topology.places[i];
    topology.domains.push_back({place.id, std::string(model::name_of(place.level)), i, {}, {}, place.where});
  }
  for (model::Level level : {model::Level::group, model::Level::region, model::Level::zone, model::Level::rack})
    if (model::count_places(topology, level) > 0) topology.levels.emplace_back(model::name_of(level));
  topology.levels.emplace_back("node");
}

}  // namespace

model::Cluster layout(const std::vector<ZoneLine>& zones) {
  model::Cluster cluster;
  cluster.name = "test";
  bool any_worker = false;
  for (const ZoneLine& zone : zones) {
    any_worker = any_worker || zone.workers > 0;
    if (zone.services > 0) cluster.control = model::Control::decentralized;
  }
  const bool in_swarm = cluster.control == model::Control::centralized;
  int line = 1;
  for (const ZoneLine& zone : zones) {
    ++line;
    const std::vector<std::string> ids = prefixes(zone.id);
    std::optional<model::PlaceIndex> parent;
    for (std::size_t i = 0; i < ids.size(); ++i) {
      const std::size_t level = i + (ids.size() == 2 ? 1 : 0);
      parent = place_at(cluster.topology, ids[i], static_cast<model::Level>(level), parent, line);
    }
    add_pool(cluster.topology, *parent, model::Role::manager, zone.managers, any_worker, in_swarm);
    add_pool(cluster.topology, *parent, model::Role::loadbalancer, zone.loadbalancers, false, in_swarm);
    add_pool(cluster.topology, *parent, model::Role::worker, zone.workers, false, in_swarm);
    add_pool(cluster.topology, *parent, model::Role::service, zone.services, false, in_swarm);
  }
  finish(cluster);
  return cluster;
}

void declare_domain(model::Cluster& cluster, const std::string& level, const std::string& id,
                    const std::vector<std::string>& places) {
  model::Topology& topology = cluster.topology;
  model::FailureDomain domain{id, level, std::nullopt, {}, {}, {1, 1, 1}};
  for (const std::string& name : places)
    for (const model::FailureDomain& other : topology.domains)
      if (other.id == name) {
        const std::vector<model::NodeIndex> nodes = model::nodes_of(topology, other);
        domain.nodes.insert(domain.nodes.end(), nodes.begin(), nodes.end());
      }
  std::sort(domain.nodes.begin(), domain.nodes.end());
  domain.nodes.erase(std::unique(domain.nodes.begin(), domain.nodes.end()), domain.nodes.end());
  topology.domains.push_back(domain);
  if (std::find(topology.levels.begin(), topology.levels.end(), level) == topology.levels.end())
    topology.levels.insert(topology.levels.end() - 1, level);
}

model::Cluster documents_layout(int workers) {
  return layout({{"us.west.az-1", 1, 1, workers},
                 {"us.west.az-3", 2, 1, workers},
                 {"us.east.az-1", 2, 1, workers},
                 {"us.east.az-3", 1, 1, workers},
                 {"eu.north.az-1", 1, 1, workers},
                 {"eu.north.az-3", 2, 1, workers},
                 {"eu.south.az-1", 2, 1, workers},
                 {"eu.south.az-3", 1, 1, workers}});
}

}  // namespace planner::test
