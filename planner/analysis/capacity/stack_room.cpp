#include "planner/analysis/capacity/stack_room.hpp"

#include <algorithm>
#include <limits>
#include <map>

#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

constexpr std::size_t kMostCompared = 200;  // services with the same name

/// The first constraint that no node meets, including drained ones.
std::optional<std::size_t> first_unmet(stackfile::EligibleNodes& nodes, const model::Service& service) {
  static const std::string kAnySystem = "node.platform.os != any";  // which nodes with Windows meet too
  model::Service alone;
  for (std::size_t i = 0; i < service.constraints.size(); ++i) {
    alone.constraints = {service.constraints[i], kAnySystem};
    if (nodes.of(alone).runs.empty()) return i;
  }
  return std::nullopt;
}

StackRoom room_of(const model::Topology& topology, stackfile::EligibleNodes& nodes, const model::Service& service) {
  const stackfile::Eligible& eligible = nodes.of(service);
  if (!eligible.readable) return {.known = false};
  StackRoom room;
  if (eligible.runs.empty()) room.unmet = first_unmet(nodes, service);
  for (const RoomRun& run : eligible.runs) {
    const model::Pool& pool = topology.pools[run.pool];
    if (pool.availability != model::Availability::active) {
      room.drained += run.count;
      room.paused = room.paused || pool.availability == model::Availability::pause;
      continue;
    }
    room.may_grow = room.may_grow || pool.scaling;
    room.nodes += run.count;
    room.on_manager = room.on_manager || (pool.role == model::Role::manager && run.count > 0);
    room.up += pool.down ? 0 : run.count;
    room.most_cpus = std::max(room.most_cpus, pool.cpus.value_or(std::numeric_limits<double>::infinity()));
    room.runs.push_back(run);
  }
  return room;
}

bool holds_run(const model::Topology& topology, const model::FailureDomain& domain, const RoomRun& run) {
  const model::Pool& pool = topology.pools[run.pool];
  if (domain.place) {
    const model::Place& place = topology.places[*domain.place];
    return model::pools_of(place).contains(run.pool);
  }
  if (pool.scaling) return std::ranges::binary_search(domain.pools, run.pool);
  const auto first = std::ranges::lower_bound(domain.nodes, run.first);
  return domain.nodes.end() - first >= run.count && first[run.count - 1] == run.first + run.count - 1;
}

bool holds_all(const model::Topology& topology, const model::FailureDomain& domain, const std::vector<RoomRun>& runs) {
  return std::ranges::all_of(runs, [&](const RoomRun& run) {
    return (run.count == 0 && !topology.pools[run.pool].scaling) || holds_run(topology, domain, run);
  });
}

struct Swarm {
  const model::Topology& topology;
  std::int64_t nodes = 0;
  IndexedVector<model::DomainIndex, bool> whole = {};  // the domain contains all nodes
};

Swarm swarm_of(const model::Topology& topology, const std::vector<RoomRun>& runs) {
  Swarm swarm{topology};
  for (const RoomRun& run : runs) swarm.nodes += run.count;
  for (const model::FailureDomain& domain : topology.domains) swarm.whole.push_back(holds_all(topology, domain, runs));
  return swarm;
}

/// Tries places from the innermost to the outermost, which is from last to first, and then declared domains.
const model::FailureDomain* sole_domain(const Swarm& swarm, const StackRoom& room) {
  const IndexedVector<model::DomainIndex, model::FailureDomain>& domains = swarm.topology.domains;
  const auto fits = [&](model::DomainIndex i) {
    return !swarm.whole[i] && holds_all(swarm.topology, domains[i], room.runs);
  };
  for (model::DomainIndex i = domains.next() - 1; domains.has(i); --i)
    if (domains[i].place && fits(i)) return &domains[i];
  for (const model::DomainIndex i : domains.indices())
    if (!domains[i].place && fits(i)) return &domains[i];
  return nullptr;
}

bool is_one_node(const StackRoom& room) { return room.nodes == 1 && !room.may_grow; }

/// Returns nullptr for a single node, too.
const model::FailureDomain* find_sole(const Swarm& swarm, StackRoom& room) {
  if (!room.known || room.runs.empty() || swarm.nodes < 2) return nullptr;
  if (is_one_node(room)) {
    room.sole = swarm.topology.nodes[room.runs.front().first].id;
    room.sole_level = model::name_of(model::Level::node);
    return nullptr;
  }
  const model::FailureDomain* sole = sole_domain(swarm, room);
  if (sole == nullptr) return nullptr;
  room.sole = sole->id;
  room.sole_level = sole->level;
  return sole;
}

/// True if `other` may run on a node that survives the loss of all nodes of `room`.
bool runs_elsewhere(const model::Topology& topology, const StackRoom& other, const StackRoom& room,
                    const model::FailureDomain* sole) {
  if (!other.known || other.may_grow) return true;
  if (sole != nullptr) return !holds_all(topology, *sole, other.runs);
  return other.nodes > 1 || (other.nodes == 1 && other.runs.front().first != room.runs.front().first);
}

/// Returns the service's host names and aliases, each with its network.
std::vector<std::pair<std::string, std::string>> names_of(const model::Service& service) {
  std::vector<std::pair<std::string, std::string>> names;
  for (const model::Attachment& network : service.networks) {
    for (const model::Text& alias : network.aliases) names.emplace_back(*network.name, *alias);
    names.emplace_back(*network.name, service.name);
  }
  if (service.networks.empty()) names.emplace_back("default", service.name);
  return names;
}

model::Service scheduled(model::Service service, const StackRoom& room) {
  service.per_place = room.answered_elsewhere;
  service.as_written = true;
  service.where = service.replicas.where;
  return service;
}

}  // namespace

std::int64_t common_nodes(const std::vector<RoomRun>& one, const std::vector<RoomRun>& other) {
  const auto end_of = [](const RoomRun& run) { return std::pair(run.pool, run.first.value() + run.count); };
  std::int64_t count = 0;
  for (auto a = one.begin(), b = other.begin(); a != one.end() && b != other.end(); ++(end_of(*a) < end_of(*b) ? a : b))
    if (a->pool == b->pool)
      count += std::max(0, std::min(end_of(*a), end_of(*b)).second - std::max(a->first, b->first).value());
  return count;
}

std::vector<StackRoom> rooms_of(const model::Topology& topology, const std::vector<model::Service>& services) {
  stackfile::EligibleNodes nodes(topology);
  const Swarm swarm = swarm_of(topology, nodes.all());
  std::vector<StackRoom> rooms;
  std::vector<const model::FailureDomain*> soles;
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> by_name;
  std::map<std::vector<std::string>, std::size_t> by_constraints;  // "" stands for one that is not known
  for (std::size_t i = 0; i < services.size(); ++i) {
    std::vector<std::string> constraints;
    for (const model::Text& text : services[i].constraints) constraints.push_back(text ? *text : "");
    const auto [same, fresh] = by_constraints.try_emplace(std::move(constraints), i);
    rooms.push_back(fresh ? room_of(topology, nodes, services[i]) : rooms[same->second]);
    soles.push_back(fresh ? find_sole(swarm, rooms.back()) : soles[same->second]);
    for (auto& name : names_of(services[i])) by_name[std::move(name)].push_back(i);
  }
  for (const auto& [name, sharing] : by_name)
    for (const std::size_t one : sharing) {
      StackRoom& room = rooms[one];
      if (room.sole.empty()) continue;
      for (std::size_t i = 0; i < std::min(sharing.size(), kMostCompared) && !room.answered_elsewhere; ++i)
        if (sharing[i] != one) room.answered_elsewhere = runs_elsewhere(topology, rooms[sharing[i]], room, soles[one]);
    }
  return rooms;
}

std::string only_idle_nodes(const StackRoom& room) {
  if (room.paused && room.drained > 1)
    return "only drained or paused nodes meet its constraints, and these take no new task";
  if (room.paused) return "only one paused node meets its constraints, and paused nodes take no new task";
  return room.drained == 1 ? "only one drained node meets its constraints, and drained nodes take no task"
                           : "only drained nodes meet its constraints, and drained nodes take no task";
}

StackOnLayout judge_stack(const model::Cluster& cluster, const stackfile::StackFile& file) {
  StackOnLayout judged;
  judged.rooms = rooms_of(cluster.topology, file.services);
  judged.stack.services.reserve(file.services.size());
  for (std::size_t i = 0; i < file.services.size(); ++i)
    judged.stack.services.push_back(scheduled(file.services[i], judged.rooms[i]));
  if (const yaml::YamlValue* networks = file.root.get("networks"))
    judged.stack.definitions.networks = networks->entries;
  if (const yaml::YamlValue* volumes = file.root.get("volumes")) judged.stack.definitions.volumes = volumes->entries;
  judged.stack.shared = cluster.shared;
  judged.stack.mtu = stackfile::underlay_mtu(cluster);
  judged.capacity = judge_capacity(cluster, judged.stack);
  return judged;
}

}  // namespace planner::capacity
