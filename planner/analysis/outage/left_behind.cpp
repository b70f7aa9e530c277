#include "planner/analysis/outage/left_behind.hpp"

#include <algorithm>

#include "planner/analysis/outage/task_history.hpp"
#include "planner/input/live/live_cluster.hpp"

namespace planner::outage {
namespace {

/// Returns nullopt unless the task has run on a node that is down and that the constraints allow.
std::optional<Departure> departure_from_lost(const NodesNow& nodes, const live::Slot& slot, const live::Task& task,
                                             const live::RunningService* dumped) {
  const NodesNow::Node* node = nodes.node_of(task);
  if (node == nullptr || !is_lost(*node->dumped) || !task.has_run() || nodes.runs(task)) return std::nullopt;
  if (dumped != nullptr && !would_run(*dumped, *node->dumped)) return std::nullopt;
  const Departure departure = departure_of(slot, task, *node->dumped, nodes.age_of_loss(task));
  // A machine that has joined again keeps its host name and its volumes.
  const NodesNow::Node* next = nodes.node_of(*slot.front());
  const bool same_host =
      next != nullptr && next != node && live::name_of(*next->dumped) == live::name_of(*node->dumped);
  return departure == Departure::with_loss && same_host ? Departure::not_known : departure;
}

}  // namespace

void add_last_nodes(const NodesNow& nodes, const live::RunningService* dumped, const std::vector<live::Slot>& slots,
                    ServiceNow& service, std::set<std::string>& silent_nodes) {
  std::set<std::string> names;
  LeftBehind left{.seen = true, .may_be_old = true};
  for (const live::Slot& slot : slots)
    for (const live::Task* task : slot) {
      const bool silent = service.running < service.wanted && nodes.is_silent(*task) && !nodes.is_being_updated(slot);
      const std::optional<Departure> departure =
          silent ? Departure::with_loss : departure_from_lost(nodes, slot, *task, dumped);
      if (!departure || departure == Departure::before_loss) continue;
      const NodesNow::Node* node = nodes.node_of(*task);
      const std::string& name = node == nullptr ? task->node : node->name;
      names.insert(name);
      if (silent) silent_nodes.insert(name);
      if (departure == Departure::with_loss) left.may_be_old = false;
      if (const NodesNow::Node* next = nodes.node_of(*slot.front());
          next != nullptr && next != node && nodes.runs(*slot.front()))
        left.restarted_on = next->name;
    }
  left.nodes.assign(names.begin(), names.end());
  if (!names.empty()) service.left = std::move(left);
}

void add_possible_nodes(const NodesNow& nodes, const live::RunningService* dumped, const std::vector<live::Slot>& slots,
                        ServiceNow& service) {
  const auto shows_node = [](const live::Slot& slot) {
    return std::ranges::any_of(slot, [](const live::Task* task) { return task->has_run(); });
  };
  const auto shown = std::ranges::count_if(slots, shows_node);
  const bool unknown = dumped == nullptr || shown == 0 || shown < service.wanted;
  std::int64_t newest = 0;
  for (const live::Slot& slot : slots)
    if (slot.size() == 1 && slot.front()->slot > 0) newest = std::max(newest, slot.front()->created);
  std::vector<std::string> names;
  for (const NodesNow::Node* node : nodes.lost()) {
    const bool younger = node->dumped->changed > 0 && newest >= node->dumped->changed;
    if ((unknown || younger) && (dumped == nullptr || would_run(*dumped, *node->dumped))) names.push_back(node->name);
    if (names.size() > 1) break;
  }
  if (!names.empty()) service.left = LeftBehind{names.size() == 1 ? names : std::vector<std::string>()};
}

}  // namespace planner::outage
