#include "cli/applying/task_moves.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "planner/operations/apply/forced_updates.hpp"

namespace cli {
inline namespace applying {
namespace {

namespace apply = planner::apply;
using planner::live::RunningService;

/// Reads the Swarm, and returns the update if it is safe and needed now.
using FindUpdate = std::function<std::optional<apply::ForcedUpdate>()>;

HttpRequest update_of(const RunningService& service, std::string spec) {
  return {fmt::format("/services/{}/update?version={}", url_encoded(service.id), service.version), "POST",
          std::move(spec)};
}

void await_update(Operation& operation, const std::string& name) {
  operation.await_swarm("the update of " + name, [&]() -> std::string {
    const RunningService* service = operation.present().swarm.find_service(name);
    if (service == nullptr) return "";
    if (service->is_paused())
      throw Error(ExitCode::check_failed,
                  fmt::format("the update of {0} has failed: see docker service ps --no-trunc {0}", name));
    const apply::TaskCount count = apply::count_tasks(operation.present(), *service);
    if (!service->is_rolling() && count.outdated == 0 && count.up >= count.wanted) return "";
    return fmt::format("{} runs {} of {} tasks, and {} are still to be replaced", name, count.up, count.wanted,
                       count.outdated);
  });
}

/// `first` is safe for the Swarm as it was last read. A further attempt asks `find_again`.
void force_update(Operation& operation, const apply::ForcedUpdate& first, const FindUpdate& find_again) {
  const std::string& name = first.service;
  const std::int64_t before = apply::forced_updates_of(*operation.present().swarm.find_service(name));
  std::optional<apply::ForcedUpdate> update = first;
  const auto next_request = [&]() -> std::optional<HttpRequest> {
    const RunningService* service = operation.present().swarm.find_service(name);
    if (!update || service == nullptr || apply::forced_updates_of(*service) != before) return std::nullopt;
    return update_of(*service, apply::forced_service(*service, *update));
  };
  operation.show(first.starts_first ? fmt::format("  Starting a new task of {} before its old one stops", name)
                                    : fmt::format("  Replacing the tasks of {}, stopping one at a time", name));
  bool is_approved = true;
  operation.change("update " + name, next_request, [&] {
    if (!std::exchange(is_approved, false)) update = find_again();
  });
  if (!update) return;
  await_update(operation, name);
  restore_policies(operation);
}

/// Returns the update if `is_wanted` holds for the service, in the Swarm as it was last read.
std::optional<apply::ForcedUpdate> update_if(Operation& operation, const std::string& name,
                                             bool (apply::UpdateRules::*is_wanted)() const) {
  const RunningService* service = operation.present().swarm.find_service(name);
  const std::unique_ptr<const apply::Evaluation> evaluation = operation.evaluate();
  const planner::failure::ServiceMoves* moves = evaluation->moves_of(name);
  if (service == nullptr || moves == nullptr) return std::nullopt;
  const apply::UpdateRules rules(operation.present(), operation.terms, *service, *moves);
  return (rules.*is_wanted)() ? std::optional(rules.update()) : std::nullopt;
}

void move_tasks_first(Operation& operation, const apply::Action& action) {
  std::set<std::string> moved;
  for (;;) {
    std::vector<apply::ForcedUpdate> updates = operation.approve(action).moves_first;
    std::erase_if(updates, [&](const apply::ForcedUpdate& each) { return moved.contains(each.service); });
    if (updates.empty()) return;
    const std::string name = updates.front().service;
    moved.insert(name);
    force_update(operation, updates.front(), [&]() -> std::optional<apply::ForcedUpdate> {
      for (const apply::ForcedUpdate& update : operation.approve(action).moves_first)
        if (update.service == name) return update;
      return std::nullopt;
    });
  }
}

}  // namespace

void drain_nodes(Operation& operation, apply::Action action) {
  for (const std::string& id : action.nodes)
    if (operation.node(id).availability == "active") operation.change_node(id, {.availability = "pause"});
  action.moves_first = true;
  move_tasks_first(operation, action);
  action.moves_first = false;
  for (const std::string& id : action.nodes) {
    if (operation.node(id).availability != "drain") operation.show("  Draining " + operation.link.machine_of(id));
    operation.change_node(id, {.availability = "drain"}, [&] { operation.approve(action); });
  }
}

Operation::Problems find_undrained(const Operation& operation, const std::set<std::string>& node_ids) {
  std::set<std::string> services;
  for (const planner::live::RunningService& service : operation.present().swarm.services) services.insert(service.name);
  for (const std::string& id : node_ids)
    if (operation.node(id).availability != "drain")
      throw Error(ExitCode::check_failed, operation.link.machine_of(id) + " is no longer drained");
  return apply::find_leftovers(operation.present(), node_ids, services);
}

void restart_lost_tasks(Operation& operation) {
  operation.look();
  for (const auto& had : operation.expected.had) {
    const std::string& name = had.first;
    const RunningService* service = operation.present().swarm.find_service(name);
    if (service == nullptr || apply::count_tasks(operation.present(), *service).lost == 0) continue;
    const FindUpdate find = [&] { return update_if(operation, name, &apply::UpdateRules::must_restart); };
    if (const std::optional<apply::ForcedUpdate> update = find()) force_update(operation, *update, find);
  }
}

void spread_again(Operation& operation, const std::string& service, const std::function<void()>& announce) {
  const FindUpdate find = [&] {
    operation.settle();
    return update_if(operation, service, &apply::UpdateRules::may_spread);
  };
  const std::optional<apply::ForcedUpdate> update = find();
  if (!update) return;
  announce();
  force_update(operation, *update, find);
}

/// A change of the policy would continue an update that is paused, and speed up one that is under way.
void restore_policies(Operation& operation) {
  std::vector<std::string> names;
  for (const planner::live::RunningService& service : operation.present().swarm.services)
    if (apply::service_with_own_policy(service)) names.push_back(service.name);
  for (const std::string& name : names)
    operation.change("restore the update policy of " + name, [&]() -> std::optional<HttpRequest> {
      const RunningService* service = operation.present().swarm.find_service(name);
      const std::optional<std::string> spec =
          service == nullptr ? std::nullopt : apply::service_with_own_policy(*service);
      if (!spec) return std::nullopt;
      if (!service->is_rolling() && !service->is_paused()) return update_of(*service, *spec);
      operation.show(fmt::format("  {} keeps another update policy, because its update has not ended. Its own is: {}",
                                 name, service->label(apply::kPolicyLabel)));
      return std::nullopt;
    });
}

}  // namespace applying
}  // namespace cli
