// Refuses a deploy that takes a running service away from its data. In this file, a service may also take the place of
// a running one with another name.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/database_password.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/operations/deploy/service_data.hpp"

namespace planner::deploy {
namespace {

void refuse_for_data(const Check& check, const ServiceChange& change, std::string message, std::string fix) {
  check.refuse({change.name(), std::move(message), std::move(fix), {"data:" + change.name()}});
}

bool has_running_task(const RunningService& running) {
  return std::ranges::any_of(running.tasks, [](const Task& task) { return task.is_live() && task.is_running(); });
}

bool is_single(const model::Service& service) { return !service.is_global() && service.count() == 1; }

/// Returns how a node would create the volume, or null if it is external or the service does not mount it.
Spec options_of_volume(const ServiceSpec& spec, const std::string& volume) {
  for (const Spec& mount : list_at(*spec.comparable, kMountsPath)) {
    if (text_at(mount, "Type") != "volume" || text_at(mount, "Source") != volume) continue;
    const Spec& options = at(mount, "VolumeOptions");
    if (at(options, "Labels").is_null() && at(options, "DriverConfig").is_null()) continue;
    const std::string driver = text_at(options, "DriverConfig/Name");
    return Spec::array({driver.empty() ? "local" : driver, at(options, "DriverConfig/Options")});
  }
  return {};
}

/// A node keeps the options with which it has made a volume. Returns false if it refuses.
bool check_volume_options(const Check& check, const ServiceChange& change) {
  if (change.running != nullptr && !change.changes("volumes")) return true;
  bool is_fine = true;
  for (const yaml::YamlField& volume : change.target.volume_definitions) {
    const Spec wanted = options_of_volume(change.target, volume.key);
    if (wanted.is_null()) continue;
    for (const RunningService& running : check.swarm.services) {
      if (std::ranges::count(running.volume_definitions, volume.key, &yaml::YamlField::key) == 0) continue;
      const Spec present = options_of_volume(running, volume.key);
      const bool was_external = present.is_null() && &running == change.running;
      if (was_external ? wanted == Spec::array({"local", nullptr}) : present.is_null() || present == wanted) continue;
      check.refuse(
          {change.name(),
           fmt::format("The volume {} gets another driver or other options, but the nodes would keep the old ones.",
                       volume.key),
           "Give the volume a new name, and copy its data if the new one lacks it."});
      is_fine = false;
    }
  }
  return is_fine;
}

/// A custom image may keep its data elsewhere, so the verdict leaves that open. A deploy that is unsure stops.
bool may_miss_data_folder(const model::Service& service) {
  const stackfile::DataFolder folder = stackfile::data_folder_of(service);
  const auto is_covered = [&](const stackfile::PossibleFolder& needed) {
    const bool is_in_volume = !needed.volume.empty() && catalogue::lies_under(needed.path, needed.volume);
    return std::ranges::any_of(service.volumes, [&](const model::Mount& mount) {
      return !mount.source->empty() && catalogue::lies_under(needed.path, *mount.target) &&
             (!is_in_volume || catalogue::lies_under(*mount.target, needed.volume));
    });
  };
  return folder.mounted == stackfile::DataFolder::Mounted::unknown && !std::ranges::all_of(folder.needed, is_covered);
}

/// Returns true if the service has data that must last, and only its container has it.
bool has_unsaved_data(const Check& check, const RequestedStack& stack, const ServiceChange& change) {
  const ServiceData data(*change.running, *change.requested, check.request);
  return data.kept.must_last && (data.kept.unmounted || may_miss_data_folder(*change.running)) &&
         has_running_task(*change.running) && !change.runs_once() && !is_quorum_member(check, stack, *change.requested);
}

void refuse_unsaved_data(const Check& check, const ServiceChange& change) {
  const std::string folder = stackfile::data_folder_of(*change.running).path;
  refuse_for_data(check, change,
                  fmt::format("No mount of the running {} covers {}, so its data is only in its container on {}. This "
                              "deploy would delete it.",
                              change.name(), folder.empty() ? "its data folder" : folder,
                              names_of(homes_of(*change.running, check.swarm))),
                  "Save the data first, for example with a dump, and restore it after the deploy.");
}

/// Returns the nodes on which a single task has run before, and which have another copy of its data.
Nodes earlier_homes(const RunningService& running, const ServiceData& data, const Nodes& homes, const Swarm& swarm) {
  Nodes earlier;
  for (const Task& task : running.tasks)
    if (const Node* node = swarm.find_node(task.node);
        is_single(running) && node != nullptr && task.has_run() && std::ranges::count(earlier, node) == 0)
      earlier.push_back(node);
  return data.without_data(earlier, homes);
}

/// Only the owner knows which of two copies counts.
std::string where_data_is(const RunningService& running, const Nodes& homes, const Nodes& earlier) {
  if (earlier.empty()) return fmt::format("{} has its data on {}.", running.name, names_of(homes));
  return fmt::format("{} has run on {} and then on {}, so each of them may have data.", running.name, names_of(earlier),
                     names_of(homes));
}

/// Returns the fix for the first constraint that the node does not meet.
std::string fix_for_excluded(const RequestedStack& stack, const RequestedService& service, const Node& home) {
  const docker::NodeAttributes attributes = live::attributes_of(home);
  for (const model::Text& text : service.constraints) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*text);
    if (!constraint || docker::matches(attributes, *constraint)) continue;
    const std::string_view role = live::label_of(home, "role");
    if (stack.is_converted() && (constraint->key == "node.role" || constraint->key == "node.labels.role"))
      return fmt::format("Write this under [{}.{}] in the spec: on = \"{}\"", stack.services_table, service.key(),
                         role.empty() || attributes.role == "manager" ? attributes.role : role);
    return fmt::format("Replace the constraint {} with this one: node.hostname == {}", *text, home.hostname);
  }
  return "";
}

/// Swarm deletes the tasks of a service that is scaled to 0, and keeps only the last few of the others.
void check_unknown_home(const Check& check, const RequestedStack& stack, const RunningService& running,
                        const ServiceData& data, const ServiceChange& change) {
  const auto placed = std::ranges::count_if(running.tasks, [](const Task& task) { return !task.node.empty(); });
  if (placed == 1 || (placed == 0 && !running.tasks.empty() && !running.previous)) return;
  const std::vector<std::string> constraints = model::values_of(change.target.constraints);
  const Nodes usable = usable_nodes(fitting_nodes(check.swarm, change.target));
  const bool is_pinned =
      std::ranges::any_of(constraints, [](const auto& each) { return stackfile::picks_nodes(each); });
  if (std::ranges::is_permutation(constraints, model::values_of(running.constraints))) {
    if (change.is_off() || data.places_of(usable).size() < 2) return;
    if (!is_pinned) return refuse_unpinned_start(check, stack, change, usable);
  }
  refuse_for_data(check, change,
                  fmt::format("Swarm no longer shows where {} has its data, and it may now start on {}.", running.name,
                              usable.empty() ? "another node" : names_of(usable)),
                  "Keep its placement constraints, and set their labels only on the node that has the data.");
}

std::string fix_for_unpinned(const RequestedStack& stack, const RequestedService& service, const Node& home,
                             const Nodes& earlier) {
  std::string fix = pin_lines(stack, service, home);
  for (const Node* node : earlier)
    fix += fmt::format("\nFor the data from before it moved, write {} there, and add --allow data:{}", node->hostname,
                       service.name);
  return fix +
         "\nPinning it to its current node does not move it."
         "\nIf its data may be lost, add swarmplan.data=disposable to its deploy.labels.";
}

std::string fix_for_mounts(const left_data::StoredData& before, const left_data::StoredData& after) {
  for (const left_data::StoredMount& old : before.mounts)
    for (const left_data::StoredMount& now : after.mounts)
      if (old.target == now.target && old.source.volume != now.source.volume && old.source.location.empty() &&
          now.source.location.empty())
        return "To keep the data in use, write this under that volume in the stack's file: name: " + old.source.volume;
  return "To keep the data in use, undo that change.";
}

/// The official images read such a variable only when they create the database.
void note_new_password(const Check& check, const ServiceChange& change) {
  if (catalogue::database_served(change.target).empty()) return;
  for (const model::Pair& variable : change.target.env)
    if (stackfile::is_password_variable(*variable.name) && change.changes("environment." + *variable.name))
      check.note(fmt::format("{} gets another {}, but an existing database keeps its password. Change it there too.",
                             change.name(), *variable.name));
}

void check_service(const Check& check, const RequestedStack& stack, const ServiceChange& change) {
  if ((change.restarts || change.is_off()) && has_unsaved_data(check, stack, change))
    return refuse_unsaved_data(check, change);
  note_new_password(check, change);
  check_kept_mounts(check, *change.running, change);
  check_kept_nodes(check, stack, *change.running, change);
}

}  // namespace

void refuse_unpinned_start(const Check& check, const RequestedStack& stack, const ServiceChange& change,
                           const Nodes& usable) {
  if (!is_single(change.target) || change.runs_once() || is_quorum_member(check, stack, *change.requested)) return;
  check.refuse({change.name(),
                fmt::format("{} keeps its data on its node, but may run on {}. It starts empty on each node that it "
                            "has not run on.",
                            change.name(), names_of(usable)),
                pin_lines(stack, *change.requested, *usable.front()) +
                    "\nIf it has run before, name the node that has its data."
                    "\nIf its data may be lost, add swarmplan.data=disposable to its deploy.labels.",
                {"unpinned:" + change.name(), "data:" + change.name()}});
}

void check_kept_mounts(const Check& check, const RunningService& running, const ServiceChange& change) {
  const model::Service& service = change.target;
  left_data::StoredData before = data_of_running(running, service, check.request).stored;
  const ServiceData after(change.target, service, check.request);
  if (!has_running_task(running)) before.postgres_major = 0;  // It may have been upgraded by hand.
  if (before.postgres_major > 0 && after.stored.postgres_major == 0 && change.changes("image") &&
      stackfile::needs_same_postgres_major(service))
    check.note(fmt::format("{} has the data of PostgreSQL {}, and the tag of {} does not show its version.",
                           running.name, before.postgres_major, shown_image(*service.image)));
  const std::string start =
      &running == change.running ? "" : fmt::format("{} seems to take the place of {}. ", change.name(), running.name);
  for (const left_data::DataChange& found : left_data::mount_changes(change.name(), before, after.stored, {})) {
    if (found.stays_in_reach)
      check.note(found.why);
    else
      refuse_for_data(check, change, start + found.why, fix_for_mounts(before, after.stored));
  }
}

void check_kept_nodes(const Check& check, const RequestedStack& stack, const RunningService& running,
                      const ServiceChange& change) {
  const model::Service& service = change.target;
  const ServiceData before = data_of_running(running, service, check.request),
                    after(change.target, service, check.request);
  const auto is_local_before = [&](const left_data::StoredMount& mount) {  // It may have become read-only.
    return std::ranges::any_of(before.stored.mounts, [&](const left_data::StoredMount& old) {
      return old.is_local() && left_data::key_of(old.source) == left_data::key_of(mount.source);
    });
  };
  if (!before.is_local() || (!after.is_local() && std::ranges::none_of(after.stored.mounts, is_local_before))) return;
  const Nodes homes = homes_of(running, check.swarm), fitting = fitting_nodes(check.swarm, service);
  if (homes.empty()) return check_unknown_home(check, stack, running, before, change);
  const Nodes earlier = earlier_homes(running, before, homes, check.swarm);
  const Nodes empty = before.without_data(usable_nodes(fitting), homes);
  const std::string where = where_data_is(running, homes, earlier);

  left_data::StoredData on_homes = before.on(homes), on_fitting = before.on(fitting);
  on_homes.on_each_node = true;
  on_fitting.constraints = after.stored.constraints;
  if (const auto moved = left_data::node_change(change.name(), on_homes, on_fitting); moved && moved->is_harmful) {
    const Nodes left = before.without_data(homes, fitting);
    return refuse_for_data(
        check, change,
        fmt::format("{} It could no longer run on {}{}.", where, names_of(left),
                    empty.empty() ? "" : ", and would start without that data on " + names_of(empty)),
        fix_for_excluded(stack, *change.requested, *left.front()));
  }
  if (empty.empty() || !is_single(running) || change.runs_once() || change.is_off()) return;
  const std::string message = fmt::format("{} It is not pinned, so a new task may start {}.", where,
                                          earlier.empty() ? "empty on " + names_of(empty) : "on any node");
  if (!change.restarts && &running == change.running) return check.note(message);
  check.refuse({change.name(),
                message,
                fix_for_unpinned(stack, *change.requested, *homes.front(), earlier),
                {"unpinned:" + change.name(), "data:" + change.name()}});
}

void check_data(const Check& check) {
  for (const StackChanges& stack : check.changes.stacks)
    for (const ServiceChange& change : stack.services)
      if (change.action != Action::none && change.action != Action::remove && check_volume_options(check, change) &&
          change.running != nullptr)
        check_service(check, *stack.stack, change);
}

std::vector<Problem> data_lost_in(const Check& check, const Swarm& after) {
  std::vector<Problem> problems;
  for (const StackChanges& stack : check.changes.stacks)
    for (const ServiceChange& change : stack.services) {
      const RunningService* now = after.find_service(change.name());
      if (change.running == nullptr || !change.is_sent() || now == nullptr || !is_single(*now)) continue;
      if (change.requested == nullptr || change.runs_once()) continue;
      const ServiceData data = data_of_running(*change.running, change.target, check.request);
      const Nodes homes = homes_of(*change.running, check.swarm);
      const Nodes away = data.without_data(homes_of(*now, after), homes);
      const auto is_kept = [&](const Task& task) {
        return task.is_live() && std::ranges::count(change.running->tasks, task.id, &Task::id) > 0;
      };
      std::string message;
      if (data.is_local() && !homes.empty() && !away.empty())
        message = fmt::format("{} now runs on {}, without the data that it had on {}.", change.name(), names_of(away),
                              names_of(homes));
      else if (!change.restarts && std::ranges::none_of(now->tasks, is_kept) &&
               has_unsaved_data(check, *stack.stack, change))
        message = change.name() + " has got a new task, and the data that was only in its old container is lost.";
      if (message.empty()) continue;
      const std::string fix = away.empty() ? "Restore it from a backup."
                                           : pin_lines(*stack.stack, *change.requested, *homes.front()) +
                                                 "\nThen deploy with --allow data:" + change.name();
      if (change.may_lose_data)
        check.note(message);
      else
        problems.push_back({change.name(), message, fix});
    }
  return problems;
}

}  // namespace planner::deploy
