#include "planner/analysis/capacity/capacity_model.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "planner/analysis/capacity/fit_room.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

/// Eligible pools (or hosts, if constraints name them), over all different lists of constraints.
constexpr std::size_t kLooksAtMost = 5'000'000;
constexpr std::size_t kKindsAtMost = 5'000;
constexpr std::size_t kFewCells = 1'000;  // kinds of node times kinds of task
constexpr double kNano = 1e9;

std::int64_t nano_cpus(double cpus) {
  return cpus >= 9e9 ? kUnbounded - 1 : static_cast<std::int64_t>(std::llround(cpus * kNano));
}

/// The kinds of task that may run on a node, in lists of those with the same constraints.
using Users = std::vector<const std::vector<std::size_t>*>;

struct ModelMaker {
  const model::Topology& topology;
  CapacityModel model = {};
  std::vector<bool> unsized = {};  // by resource
  std::map<std::pair<Amounts, Users>, int> kinds = {};
  std::vector<std::vector<std::size_t>> tasks_of = {};  // by kind of node; sorted

  void add_service(const model::Service& service);
  void name_resources();
  Amounts sizes_of(const model::Pool& pool) const;
  void add_kind(const Amounts& has, const Users& users);
  void add_run(model::PoolIndex pool, model::NodeIndex first, int count, Users users);
  bool add_nodes(stackfile::EligibleNodes& nodes);
  void index_tasks(const std::vector<model::DataQuorum>& quorums);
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

void ModelMaker::add_kind(const Amounts& has, const Users& users) {
  std::vector<std::size_t>& tasks = tasks_of.emplace_back();
  for (const std::vector<std::size_t>* some : users) {
    const auto added = tasks.insert(tasks.end(), some->begin(), some->end());
    std::inplace_merge(std::lower_bound(tasks.begin(), added, *added), added, tasks.end());
  }
  std::vector<bool> may(model.services.size(), false);
  for (const std::size_t task : tasks) may[task] = true;
  for (std::size_t resource = 0; resource < has.size() && model.reserves; ++resource) {
    const auto needs_it = [&](std::size_t task) { return model.question.tasks[task].needs[resource] > 0; };
    if (has[resource] == kUnbounded && std::ranges::any_of(tasks, needs_it)) unsized[resource] = true;
  }
  model.runs_of.emplace_back();
  model.question.nodes.push_back({0, has, std::move(may)});
}

void ModelMaker::add_run(model::PoolIndex pool, model::NodeIndex first, int count, Users users) {
  if (users.empty()) return;
  std::ranges::sort(users, {}, [](const std::vector<std::size_t>* tasks) { return tasks->front(); });
  const auto [found, fresh] = kinds.try_emplace({sizes_of(topology.pools[pool]), std::move(users)},
                                                static_cast<int>(model.question.nodes.size()));
  if (fresh) add_kind(found->first.first, found->first.second);
  model.question.nodes[at(found->second)].count += count;
  model.runs_of[at(found->second)].push_back(model.runs.size());
  model.runs.push_back({pool, first, count, found->second});
}

bool ModelMaker::add_nodes(stackfile::EligibleNodes& nodes) {
  std::map<const stackfile::Eligible*, std::vector<std::size_t>> tasks;  // of services with the same constraints
  for (std::size_t task = 0; task < model.services.size(); ++task) {
    std::vector<std::size_t>& alike = tasks[&nodes.of(*model.services[task])];
    alike.push_back(task);
    model.first_alike.push_back(alike.front());
  }
  IndexedVector<model::PoolIndex, Users> of_pool(topology.pools.size());
  std::map<model::NodeIndex, Users> of_node;  // where constraints tell the nodes of a pool apart
  std::size_t looks = 0;
  for (const auto& [eligible, users] : tasks)
    for (const stackfile::NodeRange& run : eligible->runs) {
      const bool whole = run.count >= topology.pools[run.pool].node_count;
      if ((looks += whole ? 1 : at(run.count)) > kLooksAtMost) return false;
      if (whole) of_pool[run.pool].push_back(&users);
      for (const model::NodeIndex node : IndexRange(run.first, whole ? 0 : run.count)) of_node[node].push_back(&users);
    }
  const auto both = [](Users users, const Users& more) {
    users.insert(users.end(), more.begin(), more.end());
    return users;
  };
  for (const stackfile::NodeRange& run : nodes.all()) {
    const model::Pool& pool = topology.pools[run.pool];
    if (pool.down || pool.availability != model::Availability::active) continue;
    const Users& everywhere = of_pool[run.pool];
    const model::NodeIndex end = run.first + (pool.scaling ? 0 : run.count);
    model::NodeIndex next = run.first;
    for (auto apart = of_node.lower_bound(next); apart != of_node.end() && apart->first < end; ++apart) {
      if (apart->first > next) add_run(run.pool, next, apart->first - next, everywhere);
      add_run(run.pool, apart->first, 1, both(everywhere, apart->second));
      next = apart->first + 1;
    }
    if (pool.scaling || next < end) add_run(run.pool, next, run.count - (next - run.first), everywhere);
    if (model.question.nodes.size() > kKindsAtMost) return false;
  }
  return true;
}

void ModelMaker::index_tasks(const std::vector<model::DataQuorum>& quorums) {
  model.kinds_of.resize(model.services.size());
  for (std::size_t kind = 0; kind < model.question.nodes.size(); ++kind) {
    const NodeKind& nodes = model.question.nodes[kind];
    NodeRoom rest{nodes.has, {}};
    for (const std::size_t task : tasks_of[kind]) {
      if (model.first_alike[task] == task) model.kinds_of[task].push_back(static_cast<int>(kind));
      if (!model.limited || model.competing) continue;
      TaskKind tasks = model.question.tasks[task];
      if (tasks.global) tasks.count = 1;
      const std::int64_t alone = tasks.global ? 1 : room_for(tasks, {nodes.has, {}});
      model.competing = room_for(tasks, rest) < alone;
      if (!model.competing && alone > 0) take(rest, tasks, alone);
    }
  }
  std::set<std::string_view> members;
  for (const model::DataQuorum& quorum : quorums)
    if (!quorum.suspected) members.insert(quorum.services.begin(), quorum.services.end());
  for (std::size_t task = 0; task < model.services.size(); ++task) {
    if (model.first_alike[task] != task) model.kinds_of[task] = model.kinds_of[model.first_alike[task]];
    model.members.push_back(members.contains(model.services[task]->declared_name()));
    const auto is_empty = [&](int kind) { return model.question.nodes[at(kind)].count == 0; };
    if (!model.kinds_of[task].empty() && std::ranges::all_of(model.kinds_of[task], is_empty)) model.owed[task] = false;
  }
}

std::int64_t held_alone(const CapacityModel& model, std::size_t task, int kind, const std::vector<std::int64_t>& left) {
  if (left[at(kind)] == 0) return 0;
  const TaskKind& tasks = model.question.tasks[task];
  const std::int64_t room = model.limited ? room_for(tasks, {model.question.nodes[at(kind)].has, {}}) : tasks.count;
  return std::min(saturated_product(room, left[at(kind)]), tasks.count);
}

std::int64_t count_swarm_nodes(const model::Topology& topology) {
  std::int64_t nodes = 0;
  for (const model::Pool& pool : topology.pools)
    if (pool.in_swarm) nodes += pool.scaling ? pool.scaling->min : pool.node_count;
  return nodes;
}

void add_networks(const model::Cluster& cluster, const stackfile::Stack& stack, CapacityModel& model) {
  model.swarm_nodes = count_swarm_nodes(cluster.topology);
  for (OverlayNetwork& network : tight_networks(cluster, stack)) {
    TightNetwork tight;
    for (const model::Service* service : network.services) {
      const auto kind = std::ranges::lower_bound(model.services, service);
      tight.tasks.push_back(static_cast<int>(kind - model.services.begin()));
      if (has_virtual_ip(*service)) ++tight.virtual_ips;
    }
    tight.network = std::move(network);
    model.networks.push_back(std::move(tight));
  }
}

}  // namespace

std::vector<OverlayNetwork> tight_networks(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const std::int64_t nodes = count_swarm_nodes(cluster.topology);
  std::vector<OverlayNetwork> networks = overlay_networks(stack, cluster.network);
  std::erase_if(networks, [&](const OverlayNetwork& network) {
    std::int64_t most = 1 + nodes;  // an update may start one task more
    for (const model::Service* service : network.services)
      most += 2 * (service->is_global() ? nodes : service->count()) + (has_virtual_ip(*service) ? 1 : 0);
    return network.external || most <= network.addresses;
  });
  return networks;
}

std::optional<CapacityModel> model_capacity(const model::Cluster& cluster, const stackfile::Stack& stack) {
  if (std::ranges::all_of(stack.services, &model::Service::placeholder)) return std::nullopt;
  stackfile::EligibleNodes nodes(cluster.topology);
  return model_capacity(cluster, stack, nodes);
}

std::optional<CapacityModel> model_capacity(const model::Cluster& cluster, const stackfile::Stack& stack,
                                            stackfile::EligibleNodes& nodes) {
  if (cluster.control == model::Control::decentralized) return std::nullopt;
  ModelMaker maker{cluster.topology};
  for (const model::Service& service : stack.services)
    if (!service.placeholder && !model::is_run_once(service)) maker.add_service(service);
  if (maker.model.services.empty()) return std::nullopt;
  maker.name_resources();
  if (!maker.add_nodes(nodes)) return std::nullopt;
  maker.index_tasks(cluster.quorums);
  for (std::size_t i = 0; i < maker.unsized.size(); ++i)
    if (maker.unsized[i]) maker.model.unsized.push_back(maker.model.resources[i]);
  add_networks(cluster, stack, maker.model);
  return std::move(maker.model);
}

std::vector<std::int64_t> count_left(const model::Topology& topology, const CapacityModel& model,
                                     const IndexedVector<model::NodeIndex, bool>& down,
                                     const IndexedVector<model::PoolIndex, bool>& down_pools) {
  std::vector<std::int64_t> left(model.question.nodes.size(), 0);
  for (const NodeRange& run : model.runs) {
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
    const auto usable = [&](int kind) { return left[at(kind)] > 0; };
    if (!model.owed[task] && std::ranges::none_of(model.kinds_of[task], usable)) question.tasks[task].count = 0;
  }
  return question;
}

std::vector<int> kinds_for(const CapacityModel& model, const std::vector<int>& tasks) {
  std::set<std::size_t> different;
  for (const int task : tasks) different.insert(model.first_alike[at(task)]);
  std::set<int> kinds;
  for (const std::size_t task : different) kinds.insert(model.kinds_of[task].begin(), model.kinds_of[task].end());
  return {kinds.begin(), kinds.end()};
}

std::optional<std::int64_t> too_little_room(const CapacityModel& model, std::size_t task,
                                            const std::vector<std::int64_t>& left) {
  const TaskKind& tasks = model.question.tasks[task];
  if (tasks.global || tasks.count == 0) return std::nullopt;
  std::int64_t held = 0;
  for (const int kind : model.kinds_of[task])
    if ((held += held_alone(model, task, kind, left)) >= tasks.count) return std::nullopt;
  const auto usable = [&](int kind) { return left[at(kind)] > 0; };
  return model.owed[task] || std::ranges::any_of(model.kinds_of[task], usable) ? std::optional(held) : std::nullopt;
}

Fit judge_left(const CapacityModel& model, const std::vector<std::int64_t>& left, std::int64_t steps,
               bool members_wait) {
  Fit fit{Fits::yes, {}, {}};
  std::vector<std::pair<std::size_t, std::int64_t>> waiting;  // kind of task, and how many of them have room
  for (std::size_t task = 0; task < model.services.size(); ++task) {
    const std::optional<std::int64_t> held = too_little_room(model, task, left);
    if (!held) continue;
    if (members_wait && model.members[task]) {
      waiting.emplace_back(task, *held);
      continue;
    }
    Shortage shortage{Shortage::Kind::alone, 0, {static_cast<int>(task)}, model.question.tasks[task].count, *held, {}};
    shortage.held_by.resize(left.size());
    for (const int kind : model.kinds_of[task]) shortage.held_by[at(kind)] = held_alone(model, task, kind, left);
    fit.fits = Fits::no;
    fit.shortages.push_back(std::move(shortage));
  }
  // The full question names the shortages more exactly, because it counts the global services.
  if (!model.competing || (fit.fits == Fits::no && left.size() * model.services.size() > kFewCells)) return fit;
  FitQuestion question = with_nodes(model, left);
  for (const auto& [task, count] : waiting) question.tasks[task].count = count;
  fit = judge_fit(question, steps);
  fit.witness.clear();
  return fit;
}

}  // namespace planner::capacity
