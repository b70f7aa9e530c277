#include "cli/rehearse/forced_update.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/rehearse/stack_deploy.hpp"

namespace cli {
inline namespace rehearse {
namespace {

// The times are in seconds.
constexpr double kLongestUpdate = 3600;
constexpr double kLongestPending = 60;  // Swarm itself would wait for a suitable node forever.

/// Returns the state of the newest task if no node suits it, or else an empty string.
std::string pending_task_of(const planner::live::RunningService& service) {
  if (service.tasks.empty() || !service.tasks.front().has_no_suitable_node()) return "";
  return fmt::format("{} ({})", service.tasks.front().state, service.tasks.front().error);
}

nlohmann::json update_status(RehearsalContext& context, const std::string& service) {
  const HttpReply reply = ask_api(first_manager(context), {"/services/" + service});
  const nlohmann::json json = nlohmann::json::parse(reply.body, nullptr, false);
  return json.is_object() ? json.value("UpdateStatus", nlohmann::json::object()) : nlohmann::json::object();
}

/// Returns the result of pending_task_of, and sets `update.had_no_task`.
std::string look_at_tasks(RehearsalContext& context, const std::string& name, ForcedUpdate& update) {
  const std::optional<planner::live::Swarm> swarm = read_tasks(context, all_on(context));
  const planner::live::RunningService* service = swarm ? swarm->find_service(name) : nullptr;
  if (service == nullptr) return "";
  const auto runs = [](const planner::live::Task& task) { return task.is_live() && task.is_running(); };
  update.had_no_task = update.had_no_task || std::ranges::none_of(service->tasks, runs);
  return pending_task_of(*service);
}

}  // namespace

ForcedUpdate force_update(RehearsalContext& context, const planner::drills::ApplicationService& service) {
  const std::string earlier = update_status(context, service.deployed).value("StartedAt", "");
  const std::vector<std::string> words{"service",       "update", "--force", "--detach", "--no-resolve-image",
                                       service.deployed};
  if (std::string refusal; !through_a_manager(context, words, kAnswerOfManager, refusal)) return {refusal};
  ForcedUpdate update{fmt::format("it did not end within {:.0f} s", kLongestUpdate)};
  double last_moved = now();
  wait_until(kLongestUpdate, [&] {
    const nlohmann::json status = update_status(context, service.deployed);
    const std::string state = status.value("StartedAt", earlier) == earlier ? "" : status.value("State", "");
    const std::string pending = look_at_tasks(context, service.deployed, update);
    if (pending.empty() && !state.empty()) last_moved = now();
    if (state == "completed")
      update.failure.clear();
    else if (!state.empty() && state != "updating" && state != "rollback_started")
      update.failure = status.value("Message", state);
    else if (now() > last_moved + kLongestPending)
      update.failure = pending.empty() ? "Swarm did not begin it" : "its new task is " + pending;
    else
      return false;
    return true;
  });
  return update;
}

}  // namespace rehearse
}  // namespace cli
