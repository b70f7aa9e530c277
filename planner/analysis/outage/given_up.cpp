// Swarm makes the next task of a slot in the same step in which it gives up the old one. So a slot without a task that
// is meant to run stays empty. Source: swarmkit, manager/orchestrator/restart/restart.go;
// tests/engines/swarm/restart_attempts_on_engine.
#include "planner/analysis/outage/given_up.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/input/live/task_slots.hpp"

namespace planner::outage {
namespace {

int attempt_limit_of(const live::RunningService& service) {
  return service.restart ? model::bounded(service.restart->max_attempts.value_or(0)) : 0;
}

/// Returns nullopt if the restart policy would replace the task `last`, which is null if the dump lacks it.
std::optional<GiveUpReason> give_up_reason_of(const live::RunningService& service, const live::Task* last) {
  if (service.listed) return GiveUpReason::not_known;
  if (service.restart_condition() == "none") return GiveUpReason::no_restart;
  const bool limited = attempt_limit_of(service) > 0;
  if (service.restart_condition() == "on-failure") {
    if (last == nullptr) return limited ? GiveUpReason::not_known : GiveUpReason::no_failure;
    if (last->is_complete()) return GiveUpReason::no_failure;
  }
  return limited ? std::optional(GiveUpReason::no_attempts) : std::nullopt;
}

/// Returns the ids of the nodes on which a global service should have a task.
std::set<std::string_view> nodes_that_should_run(const live::Swarm& dump, const live::RunningService& service) {
  std::set<std::string_view> nodes;
  for (const live::Node& node : dump.nodes)
    if (live::may_run(service, node)) nodes.insert(node.id);
  return nodes;
}

void add_ended_slot(const live::Slot& slot, GivenUp& given_up) {
  const live::Task& last = *slot.front();
  const std::optional<GiveUpReason> reason = give_up_reason_of(*given_up.service, &last);
  if (!reason || last.desired != "shutdown") return;
  // Swarm also shuts a task down because of a new constraint, or of fewer replicas.
  if (given_up.service->placement_unknown && given_up.filled > 0 && !last.has_failed() && !last.is_complete()) return;
  ++given_up.empty;
  given_up.reason = *reason;
  given_up.ended_well = given_up.ended_well && last.is_complete();
}

GivenUp empty_slots_of(const live::Swarm& dump, const live::RunningService& service,
                       const std::vector<live::Slot>& slots) {
  GivenUp given_up{&service};
  std::set<std::string_view> open_nodes;
  if (service.is_global()) open_nodes = nodes_that_should_run(dump, service);
  for (const live::Slot& slot : slots) {
    if (!slot.front()->is_meant_to_run()) continue;
    ++given_up.filled;
    open_nodes.erase(slot.front()->node);
  }
  for (const live::Slot& slot : slots)
    if (!service.is_global() || open_nodes.contains(slot.front()->node)) add_ended_slot(slot, given_up);
  if (service.listed) return given_up;
  const int missing =
      service.is_global() ? static_cast<int>(open_nodes.size()) : std::max(0, service.count() - given_up.filled);
  given_up.empty = std::min(given_up.empty, missing);
  // A snapshot may have no task that has ended, or only those on nodes that are down. Without a limit, on-failure
  // leaves a slot empty for one reason alone.
  const bool has_one_reason = give_up_reason_of(service, nullptr) == GiveUpReason::no_failure;
  if (live::is_snapshot(dump) && (given_up.filled == std::ssize(slots) || has_one_reason)) {
    given_up.empty = missing;
    given_up.reason = give_up_reason_of(service, nullptr).value_or(GiveUpReason::not_known);
  }
  return given_up;
}

std::size_t number_in_dump(const live::Swarm& dump, const GivenUp& given_up) {
  return static_cast<std::size_t>(given_up.service - dump.services.data());
}

std::string why_given_up(const GivenUp& given_up) {
  const int limit = attempt_limit_of(*given_up.service);
  switch (given_up.reason) {
    case GiveUpReason::no_attempts:
      return fmt::format("Swarm has used up its {} and has given up",
                         limit == 1 ? "one restart attempt" : text::counted(limit, "restart attempt"));
    case GiveUpReason::no_restart:
      return "its restart condition is none, so Swarm does not replace a task that has ended";
    case GiveUpReason::no_failure:
      return "its restart condition is on-failure, so Swarm does not replace a task that has exited with code 0";
    case GiveUpReason::not_known: break;
  }
  return "its last task has ended and no other is meant to run. Unless it was scaled down or is a job, Swarm has given "
         "up on it";
}

std::string next_time_words(const GivenUp& given_up) {
  if (given_up.reason == GiveUpReason::not_known)
    return "`docker service inspect` shows the restart policy that stopped it";
  std::vector<std::string> options;
  if (given_up.reason != GiveUpReason::no_attempts) options.emplace_back("--restart-condition any");
  if (attempt_limit_of(*given_up.service) > 0) options.emplace_back("--restart-max-attempts 0");
  return fmt::format("So that Swarm does not give up again, add `{}`, and make the same change in the stack file",
                     fmt::join(options, " "));
}

}  // namespace

std::vector<GivenUp> given_up_in(const live::Swarm& dump) {
  std::vector<GivenUp> all;
  for (const live::RunningService& service : dump.services) {
    if (!live::may_be_given_up(service)) continue;
    if (GivenUp given_up = empty_slots_of(dump, service, live::slots_of(service)); given_up.empty > 0)
      all.push_back(std::move(given_up));
  }
  return all;
}

bool has_run_once(const live::Swarm& dump, const model::Cluster& cluster, const GivenUp& given_up) {
  const model::Optional optional = cluster.roles.at(number_in_dump(dump, given_up)).optional;
  const bool may_run_once = optional == model::Optional::job || optional == model::Optional::declared;
  return may_run_once && given_up.ended_well && given_up.reason != GiveUpReason::no_attempts;
}

RestartAdvice restart_advice_for(const live::Swarm& dump, const model::Cluster& cluster, const stackfile::Stack& stack,
                                 const GivenUp& given_up) {
  const live::RunningService& service = *given_up.service;
  const std::size_t number = number_in_dump(dump, given_up);
  failure::ForceUpdate update;
  if (!service.listed && number < stack.services.size()) update = failure::force_update_of(stack, number);
  update.service = service.name;
  update.changes_order = false;
  update.changes_parallelism = update.changes_parallelism && given_up.filled > 0;
  std::vector<std::string> sentences;
  if (given_up.filled > 0)
    sentences.emplace_back(failure::quorum_of(cluster, service) == nullptr
                               ? "That also replaces the tasks that run"
                               : "That also replaces the members that run, without waiting for their quorum");
  if (!update.risk.empty()) sentences.push_back("Be careful, because " + update.risk);
  sentences.push_back(next_time_words(given_up));
  if (given_up.ended_well &&
      (given_up.reason == GiveUpReason::no_restart || given_up.reason == GiveUpReason::no_failure))
    sentences.emplace_back("If it is meant to run once, do neither, and give it the label swarmplan.once=true");
  return {why_given_up(given_up), failure::command_of(update), fmt::to_string(fmt::join(sentences, ". "))};
}

}  // namespace planner::outage
