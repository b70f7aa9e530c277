#include "tests/unit/cli/applying/swarm_model.hpp"

#include <algorithm>
#include <sstream>
#include <stdexcept>
#include <tuple>

namespace cli::swarm_model {
namespace {

bool meets(const Node& node, const Service& service) {
  Labels values{{"node.role", node.role}, {"node.hostname", node.name}};
  for (const auto& [key, value] : node.labels) values["node.labels." + key] = value;
  return std::ranges::all_of(service.constraints, [&](const std::string& constraint) {
    std::string key, sign, value;
    std::istringstream(constraint) >> key >> sign >> value;
    return (values[key] == value) == (sign == "==");
  });
}

bool may_start(const Service& service, const Node& node) {
  return node.is_ready() && node.availability == "active" && meets(node, service);
}

bool votes(const Node& node) { return node.listed && node.role == "manager"; }

bool runs(const Task& task) { return task.wanted && task.state == "running" && task.node->is_ready(); }

}  // namespace

Swarm::Swarm(const std::vector<Node>& machines, const std::vector<Service>& stack)
    : nodes(machines.begin(), machines.end()) {
  for (const Service& each : stack) {
    deploy(each);
    if (each.name.find("etcd") == std::string::npos) continue;
    quorums["etcd"].needs = 2;
    quorums["etcd"].members.push_back(each.name);
  }
}

Node& Swarm::node(const std::string& name_or_id) {
  Node* found = nullptr;
  for (Node& each : nodes)
    if (each.id == name_or_id || (each.name == name_or_id && (found == nullptr || !found->member))) found = &each;
  if (found == nullptr) throw std::logic_error("the model has no machine " + name_or_id);
  return *found;
}

Service& Swarm::service(const std::string& name) { return *std::ranges::find(services, name, &Service::name); }

/// The first tasks need no time.
void Swarm::deploy(const Service& service) {
  Service& added = services.emplace_back(service);
  for (int slot = 0; slot < added.replicas.value_or(0); ++slot) {
    Node* chosen = added.start_on.empty() ? choose_node(added) : &node(added.start_on[static_cast<std::size_t>(slot)]);
    add_task(added, slot + 1).node = chosen;
  }
  start_global(added);
  for (Task* task : tasks_of(added)) {
    if (task->node == nullptr) continue;
    task->state = "running";
    task->since = -kNever;
    added.homes.insert(task->node);
  }
}

void Swarm::remove(const Service& service) {
  tasks.remove_if([&](const Task& task) { return task.service == &service; });
  services.remove_if([address = &service](const Service& each) { return &each == address; });
}

bool Swarm::has_quorum() const {
  return 2 * std::ranges::count_if(nodes, [](const Node& each) { return votes(each) && each.is_ready(); }) >
         std::ranges::count_if(nodes, votes);
}

const Node* Swarm::leader() const {
  const auto found = std::ranges::find_if(nodes, [](const Node& each) { return votes(each) && each.is_ready(); });
  return found == nodes.end() ? nullptr : &*found;
}

std::vector<Task*> Swarm::tasks_of(const Service& service) {
  std::vector<Task*> found;
  for (Task& task : tasks)
    if (task.service == &service && task.wanted) found.push_back(&task);
  return found;
}

Words Swarm::running_on(const Service& service) const {
  Words names;
  for (const Task& task : tasks)
    if (task.service == &service && runs(task)) names.push_back(task.node->name);
  std::ranges::sort(names);
  return names;
}

bool Swarm::serves(const Task& task) const { return runs(task) && now >= task.since + task.service->warm_up; }

bool Swarm::is_member(const Service& service) const {
  return std::ranges::any_of(quorums,
                             [&](const auto& each) { return std::ranges::count(each.second.members, service.name); });
}

bool Swarm::has_caught_up(const Node& node) const {
  return std::ranges::all_of(tasks, [&](const Task& task) {
    return task.node != &node || !task.wanted || !is_member(*task.service) ||
           (serves(task) && task.service->homes.contains(&node));
  });
}

/// A task is a member only on a node that has its data.
int Swarm::members_of(const std::string& name) const {
  std::set<const Node*> up;
  for (const Task& task : tasks)
    if (task.service->name == name && serves(task) && task.service->homes.contains(task.node)) up.insert(task.node);
  for (const Node& each : nodes)
    if (each.name == name && each.up) up.insert(&each);
  return static_cast<int>(up.size());
}

bool Swarm::serves_clients(const Node& node) {
  return node.is_balancer() && node.is_ready() && node.availability != "drain";
}

std::set<std::string> Swarm::what_holds() const {
  std::set<std::string> holds;
  if (has_quorum()) holds.insert("quorum swarm");
  for (const Node& each : nodes)
    if (serves_clients(each) && (!has_edge || each.region() == "us")) holds.insert("ingress entry");
  for (const auto& [name, quorum] : quorums) {
    int up = 0;
    for (const std::string& member : quorum.members) up += members_of(member);
    if (up >= quorum.needs) holds.insert("quorum " + name);
  }
  for (const Service& each : services)
    if (!is_member(each) && !running_on(each).empty()) holds.insert("replica " + each.name);
  return holds;
}

void Swarm::by_program(const std::function<void()>& change, bool for_good) {
  const std::set<std::string> before = what_holds();
  std::vector<const Task*> with_data;
  for (const Task& task : tasks)
    if (for_good && task.wanted && !task.service->mounts.empty() && task.service->homes.contains(task.node))
      with_data.push_back(&task);
  std::vector<const Node*> in_dns;
  for (const Node& each : nodes)
    if (for_good && serves_clients(each)) in_dns.push_back(&each);
  change();
  stop_misplaced(true);
  for (const Node* each : in_dns)
    if (each->availability == "drain") harm.insert("dns " + each->name);
  std::ranges::set_difference(before, what_holds(), std::inserter(harm, harm.end()));
  for (const Task* task : with_data)
    if (!task->wanted && task->node->is_ready()) harm.insert("data " + task->service->name);
}

void Swarm::by_others(const std::function<void()>& change) {
  change();
  stop_misplaced(false);
  update_is_blamed = false;
  for (Task& task : tasks) task.blamed = false;
}

Task& Swarm::add_task(Service& service, int slot) {
  return tasks.emplace_back(Task{&service, ++tasks_made_, slot, service.forced, now});
}

Node* Swarm::choose_node(const Service& service) {
  Node* best = nullptr;
  std::tuple least(kNever, 0, 0);
  for (Node& each : nodes) {
    int in_zone = 0, own = 0, all = 0;
    for (const Task& task : tasks) {
      if (!task.wanted || task.node == nullptr) continue;
      in_zone += static_cast<int>(service.spread && task.service == &service && task.node->name[0] == each.name[0]);
      own += static_cast<int>(task.service == &service && task.node == &each);
      all += static_cast<int>(task.node == &each);
    }
    const bool has_slot = service.per_node == 0 || own < service.per_node;
    if (!may_start(service, each) || !has_slot || std::tuple(in_zone, own, all) >= least) continue;
    least = {in_zone, own, all};
    best = &each;
  }
  return best;
}

void Swarm::start_global(Service& service) {
  if (service.replicas) return;
  for (Node& each : nodes) {
    if (!may_start(service, each) || std::ranges::count(tasks_of(service), &each, &Task::node) > 0) continue;
    Task& task = add_task(service, 0);
    task.node = &each;
    task.state = "starting";
  }
}

void Swarm::stop(Task& task) const {
  task.wanted = false;
  task.since = now;
}

/// Stops and replaces the tasks that have failed or cannot stay on their node. A drain counts as a restart.
void Swarm::stop_misplaced(bool blamed) {
  for (Task& task : tasks) {
    if (!task.wanted || task.node == nullptr) continue;
    Service& service = *task.service;
    if (task.node->is_ready() && task.node->availability != "drain" && meets(*task.node, service) &&
        task.state != "failed")
      continue;
    stop(task);
    if (!service.replicas || task.tries >= service.restarts.value_or(kNever)) continue;
    Task& next = add_task(service, task.slot);
    next.tries = task.tries + 1;
    next.blamed = blamed;
    next.forced = task.forced;
  }
}

/// Replaces as many slots as the parallelism says, all if it is 0. Slots without a task come last.
void Swarm::roll(Service& service) {
  const std::vector<Task*> present = tasks_of(service);
  std::vector<int> slots;
  for (const Task* task : present) {
    if (task->forced == service.forced && task->state != "running") return;
    if (task->forced < service.forced) slots.push_back(task->slot);
  }
  for (int slot = 1; slot <= service.replicas.value_or(0); ++slot)
    if (std::ranges::count(present, slot, &Task::slot) == 0) slots.push_back(slot);
  if (slots.empty()) service.update = "completed";
  if (service.policy.parallelism > 0)
    slots.resize(std::min(slots.size(), static_cast<std::size_t>(service.policy.parallelism)));
  const auto replace = [&] {
    for (Task* task : present)
      if (std::ranges::count(slots, task->slot) > 0) stop(*task);
    for (const int slot : slots) add_task(service, slot).blamed = update_is_blamed;
  };
  if (update_is_blamed)
    by_program(replace);
  else
    replace();
  if (!slots.empty()) service.next_at = now + service.delay;
}

void Swarm::roll_start_first(Service& service) {
  const std::vector<Task*> present = tasks_of(service);
  const auto old = std::ranges::find_if(present, [&](const Task* task) { return task->forced < service.forced; });
  if (old == present.end()) return roll(service);
  const auto next = std::ranges::find_if(
      present, [&](const Task* task) { return task->forced == service.forced && task->slot == (*old)->slot; });
  if (next == present.end())
    add_task(service, (*old)->slot).blamed = update_is_blamed;
  else if ((*next)->state == "running")
    stop(**old);
}

void Swarm::advance(Task& task) {
  const Service& service = *task.service;
  if (!task.wanted) {
    const bool is_seen = task.node == nullptr || task.node->is_ready();
    if (now > task.since + 1 && is_seen && task.state != "failed") task.state = "shutdown";
  } else if (task.state == "starting") {
    if (now >= task.since + std::max(2, service.health ? service.warm_up : 0)) task.state = "running";
  } else if (task.state == "pending") {
    task.node = choose_node(service);
    if (task.node == nullptr) return;
    task.state = "starting";
    task.since = now;
    if (task.blamed && !service.mounts.empty() && !service.homes.contains(task.node))
      harm.insert("data " + service.name);
  }
}

void Swarm::tick() {
  constexpr int kHistory = 20;
  ++now;
  for (Node& each : nodes) {
    if (each.back_at == 0 || each.back_at > now) continue;
    each.up = true;
    each.back_at = 0;
    ++each.boots;
  }
  if (!has_quorum()) return;
  for (Task& task : tasks) advance(task);
  tasks.remove_if([&](const Task& task) { return task.state == "shutdown" && now >= task.since + kHistory; });
  for (Service& service : services) {
    start_global(service);
    if (service.update == "updating" && now >= service.next_at)
      service.policy.order == "start-first" ? roll_start_first(service) : roll(service);
    const auto is_serving = [&](const Task* task) { return serves(*task); };
    if (service.warm_up > 0 && !is_member(service) && std::ranges::none_of(tasks_of(service), is_serving))
      harm.insert("gap " + service.name);
  }
}

}  // namespace cli::swarm_model
