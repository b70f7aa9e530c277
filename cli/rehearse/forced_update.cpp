#include "cli/rehearse/forced_update.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/rehearse/application_watch.hpp"

namespace cli::inline rehearse {
namespace {

using planner::drills::CensusTask;

// Seconds.
constexpr double kLongestUpdate = 3600;
constexpr double kLongestPending = 60;  // Swarm would wait for a node for ever

nlohmann::json update_status(RehearsalContext& context, const std::string& service) {
  const HttpReply reply = ask_api(first_manager(context), {"/services/" + service});
  const nlohmann::json json = nlohmann::json::parse(reply.body, nullptr, false);
  return json.is_object() ? json.value("UpdateStatus", nlohmann::json::object()) : nlohmann::json::object();
}

/// The state of the newest task if no node suits it; otherwise empty.
std::string pending_task(RehearsalContext& context, const std::string& service) {
  std::string state;
  for (const CensusTask& task : take_census(context, all_on(context)).value_or(planner::drills::TaskCensus()))
    if (context.plan.application->services[task.service].deployed == service)
      state = task.phase == planner::drills::TaskPhase::pending ? task.state : "";
  return state;
}

}  // namespace

std::string force_update(RehearsalContext& context, const planner::drills::ApplicationService& service) {
  const std::string earlier = update_status(context, service.deployed).value("StartedAt", "");
  if (std::string refusal;
      !through_a_manager(context, {"service", "update", "--force", "--detach", "--no-resolve-image", service.deployed},
                         kAnswerOfManager, refusal))
    return refusal;
  std::string failure = fmt::format("it did not end within {:.0f} s", kLongestUpdate);
  double last_moved = now();
  wait_until(kLongestUpdate, [&] {
    const nlohmann::json status = update_status(context, service.deployed);
    const std::string state = status.value("StartedAt", earlier) == earlier ? "" : status.value("State", "");
    const std::string pending = state.empty() ? "not begun" : pending_task(context, service.deployed);
    if (pending.empty()) last_moved = now();
    if (state == "completed")
      failure.clear();
    else if (!state.empty() && state != "updating" && state != "rollback_started")
      failure = status.value("Message", state);
    else if (now() > last_moved + kLongestPending)
      failure = "its new task is " + pending;
    else
      return false;
    return true;
  });
  return failure;
}

}  // namespace cli::inline rehearse
