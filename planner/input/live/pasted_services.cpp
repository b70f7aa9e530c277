// Makes services and tasks of a dump from the rows of `docker service ps` and `docker service ls`.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/dump_parts.hpp"
#include "planner/input/live/pasted.hpp"

namespace planner::live {
namespace {

using TaskRows = std::vector<const ListedTask*>;

bool is_wanted(const ListedTask* row) { return row->task.should_run() || row->task.is_held_back(); }

/// Groups the rows by service. If a task is listed again, its last row counts. Of the tasks that should run in one
/// slot, those of the last list count: during an update there may be two.
std::map<std::string, TaskRows> rows_by_service(const std::vector<ListedTask>& rows) {
  std::map<std::string, TaskRows> by_service;
  std::set<std::string> seen;
  std::map<std::string, int> list_of_slot;
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
    const Task& task = row->task;
    if (tables::is_docker_id(task.id) && !seen.insert(task.id.substr(0, 12)).second) continue;
    const std::string slot = fmt::format("{}.{}", task.service, row->global ? task.node : std::to_string(task.slot));
    if (!task.should_run() || list_of_slot.emplace(slot, row->list).first->second == row->list)
      by_service[task.service].push_back(&*row);
  }
  for (auto& [name, some] : by_service) std::ranges::reverse(some);
  return by_service;
}

int slots_in(const TaskRows& rows) {
  std::set<std::string> slots;
  for (const ListedTask* row : rows)
    if (is_wanted(row)) slots.insert(row->global ? row->task.node : std::to_string(row->task.slot));
  return static_cast<int>(slots.size());
}

/// Returns whether tasks of the service are missing: `docker node ps` lists those of one node, with gaps in their
/// slots.
bool lacks_rows(const TaskRows& rows) {
  if (std::ranges::all_of(rows, &ListedTask::of_node)) return true;
  int last = 0;
  std::set<int> slots;
  for (const ListedTask* row : rows) {
    if (row->task.node != rows.front()->task.node) return false;
    if (is_wanted(row)) last = std::max(last, row->task.slot);
    if (is_wanted(row) || row->task.state != "shutdown") slots.insert(row->task.slot);
  }
  return last > std::ssize(slots);
}

/// Returns whether the rows show that a service has stopped, given that none of its tasks is meant to run. The rows of
/// a completed job, or of only one node, do not show that.
bool shows_its_end(const TaskRows& rows) {
  return std::ranges::none_of(rows,
                              [](const ListedTask* row) { return row->of_node || row->task.desired != "shutdown"; });
}

/// Removes the ended tasks of slots that only seem to be empty: a filter may hide the task that runs there, and the
/// rows of a slot may stay when the service is scaled down.
TaskRows without_false_gaps(TaskRows rows, const std::vector<ReplicaCount>& counts) {
  const auto count =
      std::ranges::find(counts.rbegin(), counts.rend(), rows.front()->task.service, &ReplicaCount::service);
  const bool complete = count != counts.rend() && !rows.front()->global && count->wanted <= slots_in(rows);
  const auto slot_of = [](const ListedTask* row) {
    return row->global ? row->task.node : std::to_string(row->task.slot);
  };
  std::set<std::string> filled;
  for (const ListedTask* row : rows)
    if (is_wanted(row)) filled.insert(slot_of(row));
  std::erase_if(rows,
                [&](const ListedTask* row) { return (complete || row->filtered) && !filled.contains(slot_of(row)); });
  return rows;
}

RunningService listed_service(const std::string& name, const TaskRows& rows) {
  RunningService service;
  read_settings({}, service);
  service.name = service.id = name;
  const auto wanted = std::ranges::find_if(rows, is_wanted);
  service.image = (wanted == rows.end() ? rows.front() : *wanted)->task.image;
  service.mode = model::mode_of(rows.front()->global, false);
  // A forecast would place a task that has no node, because it does not know what holds it back.
  TaskRows placed = rows;
  std::erase_if(placed, [](const ListedTask* row) { return row->task.node.empty(); });
  if (!service.is_global()) service.replicas = slots_in(placed);
  if (wanted == rows.end()) {
    std::set<int> slots;
    for (const ListedTask* row : rows) slots.insert(row->task.slot);
    if (!service.is_global()) service.replicas = static_cast<int>(slots.size());
    // The service behaves as if it is never restarted, which is a sign of a job.
    if (rows.front()->task.is_complete()) service.restart->condition = "none";
  }
  service.where = rows.front()->where;
  service.listed = service.placement_unknown = true;
  return service;
}

/// Without a list of the nodes, those that run tasks are all that is known.
void add_nodes_of_tasks(const std::vector<ListedTask>& rows, Swarm& dump) {
  const bool all_ended =
      std::ranges::none_of(rows, [](const ListedTask& row) { return is_wanted(&row) && !row.task.node.empty(); });
  std::set<std::string_view> names;
  for (const ListedTask& row : rows) {
    if (row.task.node.empty() || !(all_ended || is_wanted(&row)) || !names.insert(row.task.node).second) continue;
    Node& node = dump.nodes.emplace_back();
    node.id = node.hostname = row.task.node;
    node.where = row.where;
    node.source = NodeSource::service_ps;
  }
  dump.not_shown.emplace_back(
      "A list of tasks does not show the managers, nor the nodes without a task: add the output of docker node ls.");
}

/// A table names a node by its host name, or by its id. Of two with one name, the one that is ready runs the tasks.
std::map<std::string, std::string> node_ids_by_name(const Swarm& dump) {
  std::map<std::string, std::string> ids;
  for (const Node& node : dump.nodes) {
    ids.emplace(node.id, node.id);
    if (!node.hostname.empty() && (node.state == "ready" || !ids.contains(node.hostname))) ids[node.hostname] = node.id;
  }
  return ids;
}

Task with_node_id(Task task, const std::map<std::string, std::string>& ids) {
  if (const auto node = ids.find(task.node); node != ids.end()) task.node = node->second;
  return task;
}

/// Removes the placement that depends on labels, addresses and platforms, where some node does not show them.
void forget_placement(Swarm& dump) {
  if (std::ranges::all_of(dump.nodes, [](const Node& node) { return node.source == NodeSource::inspect; })) return;
  const bool all_named = dump.nodes.front().source <= NodeSource::node_ls;
  bool forgotten = false;
  for (RunningService& service : dump.services) {
    const std::size_t removed = std::erase_if(service.constraints, [&](const model::Text& written) {
      const std::optional<docker::Constraint> constraint = docker::parse_constraint(*written);
      return !all_named || !constraint ||
             !(text::same_word(constraint->key, "node.role") || text::same_word(constraint->key, "node.hostname"));
    });
    if (removed > 0 || !service.preferences.empty()) service.placement_unknown = forgotten = true;
    service.preferences.clear();
    service.platforms.clear();
  }
  if (forgotten)
    dump.not_shown.emplace_back("Constraints and spreads that need the labels of the nodes were not judged.");
}

/// Returns a replica count if the restart policy has given up a slot: its last task has failed and has no successor.
std::optional<ReplicaCount> count_with_dead_slots(const TaskRows& rows) {
  std::map<int, const ListedTask*> newest;  // Docker lists the newest task of a slot first.
  std::set<int> running;
  for (const ListedTask* row : rows) {
    if (row->global || row->of_node || row->task.desired == "complete") return std::nullopt;
    if (!newest.emplace(row->task.slot, row).second && is_wanted(row)) newest[row->task.slot] = row;
    if (is_wanted(row) && row->task.is_running()) running.insert(row->task.slot);
  }
  const auto dead = std::ranges::count_if(newest, [](const auto& slot) {
    return slot.second->task.desired == "shutdown" &&
           (slot.second->task.state == "failed" || slot.second->task.state == "rejected");
  });
  if (dead == 0) return std::nullopt;
  return ReplicaCount{rows.front()->task.service, static_cast<int>(running.size()),
                      slots_in(rows) + static_cast<int>(dead), rows.front()->where};
}

/// Keeps the last count of each service, unless its tasks show that all replicas run, or why one does not.
void add_counts(const std::vector<ReplicaCount>& counts, Swarm& dump) {
  std::map<std::string_view, int> running;  // The keys are service ids.
  std::set<std::string_view> waiting, counted;
  for (const Task& task : dump.other_tasks) {
    running[task.service] += task.should_run() && task.is_running() ? 1 : 0;
    if (task.should_run() && (task.is_pending() || task.state == "new")) waiting.insert(task.service);
  }
  std::map<std::string_view, const RunningService*> with_tasks;
  for (const RunningService& service : dump.services)
    if (running.contains(service.id)) with_tasks.emplace(service.name, &service);
  for (auto count = counts.rbegin(); count != counts.rend(); ++count) {
    if (!counted.insert(count->service).second) continue;
    if (const auto found = with_tasks.find(count->service); found != with_tasks.end()) {
      const RunningService& service = *found->second;
      if (!service.listed || waiting.contains(service.id) || running[service.id] >= count->wanted) continue;
    }
    dump.counts.push_back(*count);
  }
}

/// Keeps the rows when no listed task has a node, because their errors may say why.
void keep_rows_without_nodes(const Pasted& pasted, Swarm& dump) {
  for (const ListedTask& row : pasted.tasks) dump.left_out_tasks.push_back(row.task);
  add_counts(pasted.counts, dump);
}

/// Marks each task with what the command above its list says about the completeness of that list.
void apply_commands(Pasted& pasted, Swarm& dump) {
  std::ranges::stable_sort(pasted.tasks, {}, [](const ListedTask& row) { return row.where.line; });
  int filtered = 0;
  for (ListedTask& row : pasted.tasks) {
    const TypedCommand command = pasted.command_between(-1, row.where.line, dump);
    row.list = std::max(row.list, command.line);
    row.of_node = command.tasks == ListCoverage::one_node;
    row.filtered = command.tasks == ListCoverage::filtered;
    if (row.filtered) filtered = command.line;
  }
  if (filtered > 0)
    dump.remarks.push_back(fmt::format("The command in {} filters the list of tasks, so tasks may be missing.",
                                       line_words(dump.files, filtered)));
}

void note_listed_services(const std::vector<std::string>& partial, bool has_counts, Swarm& dump) {
  if (std::ranges::any_of(dump.services, &RunningService::listed))
    dump.not_shown.emplace_back(
        "A list of tasks shows no constraints, spreads, reservations, volumes or updates, so a forecast takes each "
        "running task to be free to move: swarmplan snapshot shows more.");
  if (!partial.empty())
    dump.not_shown.push_back(
        fmt::format("Not all tasks of {} are listed, so they were left out: docker service ps SERVICE lists them all.",
                    text::enumerate(partial)));
  if (has_counts && dump.other_tasks.empty())
    dump.not_shown.emplace_back("docker service ls does not show where tasks run: docker service ps SERVICE does.");
}

}  // namespace

void merge_listed_services(Pasted& pasted, Swarm& dump) {
  apply_commands(pasted, dump);
  if (dump.nodes.empty() && !pasted.tasks.empty()) add_nodes_of_tasks(pasted.tasks, dump);
  if (dump.nodes.empty()) return keep_rows_without_nodes(pasted, dump);
  const std::map<std::string, std::string> nodes = node_ids_by_name(dump);
  std::map<std::string, std::string> services;  // Maps names to ids.
  std::set<std::string> with_tasks;             // The set holds service ids.
  for (const RunningService& service : dump.services) services.emplace(service.name, service.id);
  for (const Task& task : dump.other_tasks) with_tasks.insert(task.service);
  const bool only_listed = dump.other_tasks.empty();
  std::vector<std::string> partial, ended;
  std::vector<ReplicaCount> counts;
  const auto by_service = rows_by_service(pasted.tasks);
  dump.services.reserve(dump.services.size() + by_service.size());
  for (const auto& [name, listed] : by_service) {
    if (services.contains(name) && with_tasks.contains(services[name])) continue;
    if (std::optional<ReplicaCount> count = count_with_dead_slots(listed)) counts.push_back(std::move(*count));
    const TaskRows rows = without_false_gaps(listed, pasted.counts);
    const bool has_ended = slots_in(rows) == 0 && (rows.empty() || !shows_its_end(rows));
    if (has_ended || (slots_in(rows) > 0 && lacks_rows(rows))) {
      (has_ended ? ended : partial).push_back(name);
      for (const ListedTask* row : listed) dump.left_out_tasks.push_back(with_node_id(row->task, nodes));
      continue;
    }
    if (services.emplace(name, name).second) dump.services.push_back(listed_service(name, rows));
    with_tasks.insert(services[name]);
    for (const ListedTask* row : rows) {
      Task& task = dump.other_tasks.emplace_back(with_node_id(row->task, nodes));
      task.service = services[name];
      task.id = fmt::format("{}-{}", task.id, dump.other_tasks.size());
    }
  }
  // A service that the table was not asked for must not look like one without tasks.
  if (only_listed && !dump.other_tasks.empty())
    std::erase_if(dump.services, [&](const RunningService& service) {
      if (!with_tasks.contains(service.id)) partial.push_back(service.name);
      return !with_tasks.contains(service.id);
    });
  counts.insert(counts.end(), pasted.counts.begin(), pasted.counts.end());
  add_counts(counts, dump);
  if (!ended.empty())
    dump.remarks.push_back(
        fmt::format("All listed tasks of {} have ended, so no loss was judged for them.", text::enumerate(ended)));
  forget_placement(dump);
  note_listed_services(partial, !pasted.counts.empty(), dump);
}

}  // namespace planner::live
