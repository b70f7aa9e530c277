#include "planner/analysis/capacity/capacity_model.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "planner/base/model/node_labels.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::capacity {
namespace {

/// Pools (or hosts, if constraints name them) times different lists of constraints.
constexpr std::size_t kLooksAtMost = 5'000'000;
constexpr std::size_t kKindsAtMost = 5'000;
constexpr double kNano = 1e9;

std::int64_t nano_cpus(double cpus) {
  return cpus >= 9e9 ? kUnbounded - 1 : static_cast<std::int64_t>(std::llround(cpus * kNano));
}

/// The different lists of constraints. Services with equal constraints may use the same nodes.
struct Lists {
  std::vector<std::vector<docker::Constraint>> lists;
  std::vector<bool> impossible;  // Swarm refuses a constraint of the list
  std::vector<std::size_t> of;   // by kind of task
  bool hosts = false;
};

Lists constraint_lists(const CapacityModel& model) {
  Lists result;
  std::map<std::vector<std::string>, std::size_t> known;
  for (const model::Service* service : model.services) {
    const auto [found, fresh] = known.emplace(model::values_of(service->constraints), result.lists.size());
    result.of.push_back(found->second);
    if (!fresh) continue;
    std::vector<docker::Constraint>& list = result.lists.emplace_back();
    result.impossible.push_back(false);
    for (const std::string& text : found->first) {
      const std::optional<docker::Constraint> constraint = docker::parse_constraint(text);
      if (!constraint) result.impossible.back() = true;
      if (constraint) list.push_back(*constraint);
      if (constraint && docker::names_node(*constraint)) result.hosts = true;
    }
  }
  return result;
}

struct ModelMaker {
  const model::Topology& topology;
  CapacityModel model = {};
  std::vector<bool> unsized = {};  // by resource
  std::map<std::pair<Amounts, std::vector<bool>>, int> kinds = {};

  void add_service(const model::Service& service);
  void name_resources();
  Amounts sizes_of(const model::Pool& pool) const;
  void add_run(model::PoolIndex pool, model::NodeIndex first, int count, std::vector<bool> may);
  bool add_nodes();
};

void ModelMaker::add_service(const model::Service& service) {
  TaskKind task{service.is_global(), service.count(), {}, {}, {}};
  if (service.max_per_node && *service.max_per_node > 0 && !task.global)
    task.most_per_node = model::bounded(*service.max_per_node);
  for (const model::PortMapping& port : service.ports) {
    if (!port.is_host() || !port.published) continue;
    const std::string name = fmt::format("{}/{}", *port.published, *port.protocol);
    const auto found = std::ranges::find(model.ports, name);
    task.ports.push_back(static_cast<int>(found - model.ports.begin()));
    if (found == model.ports.end()) model.ports.push_back(name);
  }
  std::ranges::sort(task.ports);
  task.ports.erase(std::unique(task.ports.begin(), task.ports.end()), task.ports.end());
  model.limited = model.limited || !task.ports.empty() || task.most_per_node;
  model.question.tasks.push_back(std::move(task));
  model.services.push_back(&service);
  model.owed.push_back(!service.per_place);
}

void ModelMaker::name_resources() {
  std::set<std::string> generic;
  for (const model::Service* service : model.services)
    for (const auto& [kind, amount] : service->reserved().generic_amounts()) generic.insert(kind);
  model.resources = {"cpus", "memory"};
  model.resources.insert(model.resources.end(), generic.begin(), generic.end());
  unsized.assign(model.resources.size(), false);
  for (std::size_t i = 0; i < model.services.size(); ++i) {
    Amounts& needs = model.question.tasks[i].needs;
    needs.assign(model.resources.size(), 0);
    const std::optional<model::Resources>& reserve = model.services[i]->reserve;
    if (!reserve) continue;
    needs[0] = reserve->nano_cpus();
    needs[1] = reserve->memory.value_or(0);
    for (const auto& [kind, amount] : reserve->generic_amounts())
      needs[at(std::ranges::find(model.resources, kind) - model.resources.begin())] += amount;
    const bool some = std::ranges::any_of(needs, [](std::int64_t need) { return need > 0; });
    model.reserves = model.reserves || some;
    model.limited = model.limited || some;
  }
}

/// A generic resource that a pool does not state is absent. CPUs and memory that it does not state are unknown.
Amounts ModelMaker::sizes_of(const model::Pool& pool) const {
  Amounts has(model.resources.size(), 0);
  has[0] = pool.cpus ? nano_cpus(*pool.cpus) : kUnbounded;
  has[1] = pool.memory ? *pool.memory : kUnbounded;
  for (std::size_t i = 2; i < has.size(); ++i)
    for (const auto& [kind, amount] : pool.generic)
      if (kind == model.resources[i]) has[i] = amount;
  return has;
}

void ModelMaker::add_run(model::PoolIndex pool, model::NodeIndex first, int count, std::vector<bool> may) {
  if (std::ranges::find(may, true) == may.end()) return;
  Amounts has = sizes_of(topology.pools[pool]);
  for (std::size_t resource = 0; resource < has.size(); ++resource)
    for (std::size_t task = 0; task < may.size() && has[resource] == kUnbounded; ++task)
      if (may[task] && model.question.tasks[task].needs[resource] > 0) unsized[resource] = true;
  const auto [found, fresh] = kinds.emplace(std::pair(has, may), static_cast<int>(model.question.nodes.size()));
  if (fresh) model.question.nodes.push_back({0, std::move(has), std::move(may)});
  model.question.nodes[at(found->second)].count += count;
  model.runs.push_back({pool, first, count, found->second});
}

bool ModelMaker::add_nodes() {
  const Lists lists = constraint_lists(model);
  const std::size_t rows = lists.hosts ? topology.nodes.size() : topology.pools.size();
  if (rows * lists.lists.size() > kLooksAtMost) return false;
  const std::vector<std::string> levels = model::level_labels(topology);
  for (const model::PoolIndex index : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[index];
    if (!pool.in_swarm || pool.down || pool.availability != model::Availability::active) continue;
    docker::NodeAttributes node = stackfile::pool_attributes(topology, index, levels);
    const auto may = [&] {
      std::vector<bool> met, result;
      for (std::size_t i = 0; i < lists.lists.size(); ++i)
        met.push_back(!lists.impossible[i] && std::ranges::all_of(lists.lists[i], [&](const docker::Constraint& c) {
          return docker::matches(node, c);
        }));
      for (const std::size_t list : lists.of) result.push_back(met[list]);
      return result;
    };
    const int count = pool.scaling ? pool.scaling->min : pool.node_count;
    if (!lists.hosts || pool.scaling) {
      add_run(index, pool.first_node, count, may());
      continue;
    }
    for (const model::NodeIndex host : model::nodes_of(pool)) {
      const model::Node& one = topology.nodes[host];
      node.host_name = one.id;
      node.address = one.address.empty() ? std::nullopt : std::optional(one.address);
      add_run(index, host, 1, may());
    }
  }
  return true;
}

/// Networks that can never be too small, whatever is lost, are left out.
void add_networks(const model::Cluster& cluster, const stackfile::Stack& stack, CapacityModel& model) {
  for (const model::Pool& pool : cluster.topology.pools)
    if (pool.in_swarm) model.swarm_nodes += pool.scaling ? pool.scaling->min : pool.node_count;
  for (OverlayNetwork& network : overlay_networks(stack, cluster.network)) {
    TightNetwork tight;
    std::int64_t most = 1 + model.swarm_nodes;  // an update may start one task more
    for (const model::Service* service : network.services) {
      const auto kind = std::ranges::lower_bound(model.services, service);
      tight.tasks.push_back(static_cast<int>(kind - model.services.begin()));
      const TaskKind& task = model.question.tasks[at(tight.tasks.back())];
      most += 2 * (task.global ? model.swarm_nodes : task.count);
      if (has_virtual_ip(*service)) ++tight.virtual_ips;
    }
    if (network.external || most + tight.virtual_ips <= network.addresses) continue;
    tight.network = std::move(network);
    model.networks.push_back(std::move(tight));
  }
}

}  // namespace

std::optional<CapacityModel> model_capacity(const model::Cluster& cluster, const stackfile::Stack& stack) {
  if (cluster.control == model::Control::decentralized) return std::nullopt;
  ModelMaker maker{cluster.topology};
  for (const model::Service& service : stack.services)
    if (!service.placeholder && !service.is_job()) maker.add_service(service);
  if (maker.model.services.empty()) return std::nullopt;
  maker.name_resources();
  if (!maker.add_nodes() || maker.model.question.nodes.size() > kKindsAtMost) return std::nullopt;
  for (std::size_t task = 0; task < maker.model.services.size(); ++task) {
    const auto usable = [&](const NodeKind& kind) { return kind.count > 0 && kind.may[task]; };
    const auto may_come = [&](const NodeKind& kind) { return kind.may[task]; };
    const std::vector<NodeKind>& nodes = maker.model.question.nodes;
    if (std::ranges::none_of(nodes, usable) && std::ranges::any_of(nodes, may_come)) maker.model.owed[task] = false;
  }
  for (std::size_t i = 0; i < maker.unsized.size(); ++i)
    if (maker.unsized[i]) maker.model.unsized.push_back(maker.model.resources[i]);
  add_networks(cluster, stack, maker.model);
  return std::move(maker.model);
}

std::vector<std::int64_t> count_left(const model::Topology& topology, const CapacityModel& model,
                                     const IndexedVector<model::NodeIndex, bool>& down,
                                     const IndexedVector<model::PoolIndex, bool>& down_pools) {
  std::vector<std::int64_t> left(model.question.nodes.size(), 0);
  for (const NodeRun& run : model.runs) {
    if (topology.pools[run.pool].scaling) {
      left[at(run.kind)] += down_pools[run.pool] ? 0 : run.count;
      continue;
    }
    for (const model::NodeIndex node : IndexRange(run.first, run.count)) left[at(run.kind)] += down[node] ? 0 : 1;
  }
  return left;
}

FitQuestion with_nodes(const CapacityModel& model, const std::vector<std::int64_t>& left) {
  FitQuestion question = model.question;
  for (std::size_t i = 0; i < left.size(); ++i) question.nodes[i].count = left[i];
  for (std::size_t task = 0; task < question.tasks.size(); ++task) {
    const auto usable = [&](const NodeKind& kind) { return kind.count > 0 && kind.may[task]; };
    if (!model.owed[task] && std::ranges::none_of(question.nodes, usable)) question.tasks[task].count = 0;
  }
  return question;
}

}  // namespace planner::capacity
