// Question: can the nodes take all new tasks of a deploy? Swarm stops the old task before it finds that no node takes
// the new one, and never rolls a pending task back.
// Idea: ask the scheduler's filters how many tasks each node can take, and refuse only what no placement achieves.
// Where Swarm may choose, a service is counted on a node only with the tasks that fit nowhere else.
//
// Example: three tasks, and two nodes with room for two each. One task counts on each node against the next service.
#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/shortage_words.hpp"
#include "planner/operations/deploy/task_tally.hpp"

namespace planner::deploy {
namespace {

struct Holding {
  live::Share share;
  std::int64_t tasks = 0;
};

/// Maps the ID of a node to what the tasks of one service hold there.
using Holdings = std::map<std::string, Holding>;

/// During an update, a task may reserve other amounts than its service.
Holdings holdings_of(const RunningService& service) {
  Holdings holdings;
  live::Share share = live::share_of(service);
  for (const Task& task : service.tasks) {
    if (!task.is_placed()) continue;
    share.nano_cpus = number_at(*task.json, "Resources/Reservations/NanoCPUs");
    share.memory = number_at(*task.json, "Resources/Reservations/MemoryBytes");
    holdings[task.node].share.add(share);
    ++holdings[task.node].tasks;
  }
  return holdings;
}

/// Returns true if the new tasks can take the places of the old ones.
bool keeps_its_shape(const ServiceChange& change) {
  const auto changes = [&](const char* setting) { return change.changes(setting); };
  return change.running != nullptr &&
         std::ranges::none_of(
             std::array{"deploy.replicas", "deploy.resources.reservations", "deploy.placement", "ports"}, changes);
}

class RoomCheck {
 public:
  explicit RoomCheck(const Check& check) : check_(check) {
    for (const RunningService& service : check.swarm.services)
      for (auto& [node, holding] : holdings_of(service)) held_[node][service.name] = std::move(holding.share);
  }

  /// What a service gives up counts as free for the others of its stack, because a pending task starts as soon as there
  /// is room.
  void release(const ServiceChange& change) {
    for (auto& [node, shares] : held_) shares.erase(change.name());
  }

  void check(const ServiceChange& change) {
    const bool takes_room = !keeps_its_shape(change) && !change.runs_once();
    if (!takes_room && !change.needs_new_task()) return;
    const live::TaskNeeds needs = needs_with_networks(change.target);
    const Shortage room = room_for(change, needs, {});
    if (change.needs_new_task() && !has_refusal(change)) {
      if (room.is_short())
        check_.refuse(problem_of(check_, change, needs, room));
      else if (const std::optional<Shortage> beside = room_beside_old_tasks(change, needs);
               beside && beside->is_short())
        check_.refuse(problem_of(check_, change, needs, *beside));
    }
    if (takes_room && !room.is_short()) take(change, needs, room);
  }

 private:
  bool has_refusal(const ServiceChange& change) const {
    return std::ranges::count(check_.changes.refusals, std::vector{"down:" + change.name()}, &Problem::allow) > 0;
  }

  live::TaskNeeds needs_with_networks(const ServiceSpec& spec) const {
    live::TaskNeeds needs = live::needs_of(spec);
    for (const Spec& each : list_at(*spec.comparable, "TaskTemplate/Networks"))
      if (const Object* network = check_.swarm.find_object({"network", text_at(each, "Target")}))
        if (const std::string driver = text_at(*network->json, "Driver"); !driver.empty())
          needs.plugins.push_back({"Network", driver});
    return needs;
  }

  /// The replicas of a job can run one after another. Without a restart, a task keeps its place on a paused node.
  std::int64_t tasks_to_place(const ServiceChange& change) const {
    if (change.target.is_job()) return 1;
    if (change.running == nullptr || change.restarts) return change.target.count();
    const auto stays_apart = [&](const Task& task) {
      const Node* node = task.is_placed() ? check_.swarm.find_node(task.node) : nullptr;
      return node != nullptr && node->state == "ready" && !takes_tasks(*node);
    };
    return change.target.count() - std::ranges::count_if(change.running->tasks, stays_apart) -
           tally_of(*change.running, change.runs_once()).finished;
  }

  Shortage room_for(const ServiceChange& change, const live::TaskNeeds& needs, const Holdings& own) const {
    Shortage shortage{.is_global = change.target.is_global(), .wanted = tasks_to_place(change)};
    for (const Node* node : fitting_nodes(check_.swarm, change.target)) {
      Holding holding = own.contains(node->id) ? own.at(node->id) : Holding();
      if (const auto shares = held_.find(node->id); shares != held_.end())
        for (const auto& [name, share] : shares->second)
          if (name != change.name()) holding.share.add(share);
      docker::Room room = live::room_on(*node, needs, holding.share, holding.tasks);
      room.tasks =
          std::min<std::int64_t>(room.tasks, shortage.is_global ? 1 : std::max<std::int64_t>(shortage.wanted, 1));
      shortage.nodes.push_back({node, room, std::move(holding.share)});
    }
    return shortage;
  }

  /// With start-first, one new task at a time needs room while all old ones still hold theirs. Added replicas start at
  /// once.
  std::optional<Shortage> room_beside_old_tasks(const ServiceChange& change, const live::TaskNeeds& needs) const {
    if (change.action != Action::update || !change.restarts || change.target.update_order() != "start-first") return {};
    const Holdings own = holdings_of(*change.running);
    if (own.empty() || change.target.count() < change.running->count()) return {};
    Shortage beside = room_for(change, needs, own);
    beside.wanted = 1 + change.target.count() - change.running->count();
    beside.is_beside_old_tasks = true;
    return beside;
  }

  void take(const ServiceChange& change, const live::TaskNeeds& needs, const Shortage& room) {
    const std::int64_t spare = room.is_global ? 0 : room.room() - room.wanted;
    for (const NodeRoom& each : room.nodes)
      if (each.room.tasks > spare) held_[each.node->id][change.name()].add(needs.share, each.room.tasks - spare);
  }

  const Check& check_;
  std::map<std::string, std::map<std::string, live::Share>> held_;  // by the ID of the node and the name of the service
};

}  // namespace

/// A later stack frees no room for an earlier one, and a service that is pruned after the jobs frees none for them.
void check_room(const Check& check) {
  RoomCheck room(check);
  for (const StackChanges& stack : check.changes.stacks) {
    std::vector<const ServiceChange*> awaited, others, pruned_late;
    for (const ServiceChange& change : stack.services) {
      if (change.action == Action::remove && stage_of_change(stack, change) > 0)
        pruned_late.push_back(&change);
      else if (change.action == Action::remove || !keeps_its_shape(change))
        room.release(change);
      if (change.requested != nullptr && !change.is_off() && !model::is_scheduled(*change.requested))
        (change.runs_once() && stack.stack->stage_of(*change.requested).is_awaited ? awaited : others)
            .push_back(&change);
    }
    for (const ServiceChange* job : awaited) room.check(*job);
    for (const ServiceChange* change : pruned_late) room.release(*change);
    // If two services want the same room, the one that runs keeps it.
    std::ranges::stable_sort(others, {}, [](const ServiceChange* each) {
      return std::pair(each->running == nullptr, !keeps_its_shape(*each));
    });
    for (const ServiceChange* change : others) room.check(*change);
  }
}

}  // namespace planner::deploy
