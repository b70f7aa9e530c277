#include "cli/rehearse/application_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/rehearse/load_gauge.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/read_swarm.hpp"

namespace cli {
inline namespace rehearse {
namespace {

using planner::drills::ApplicationService;
using planner::drills::CensusTask;
using planner::drills::EngineIndex;
using planner::drills::TaskPhase;
using planner::drills::TaskProgress;

// The times are in seconds.
constexpr double kAtRest = 4;
constexpr double kAfterFailure = 25;
/// The watch gives up after Swarm has rested this long while a needed service has no task.
constexpr double kHopeless = 12;
/// The limit is added to --wait. It is high because a health check may have a long start period.
constexpr double kLongestWatch = 900;
constexpr double kLongestSilence = 30;  // The managers count as stalled after this time without an answer.
constexpr double kPatienceIfBusy = 3;   // A busy machine multiplies the usual wait by this factor.
constexpr std::size_t kServicesShown = 4;
constexpr const char* kLogLines = "10";

bool lacks_task(const planner::drills::RehearsedApplication& application, const TaskProgress& tasks,
                bool ApplicationService::*kind) {
  return std::ranges::any_of(tasks.without_task(), [&](std::size_t each) { return application.services[each].*kind; });
}

std::string indented(const std::string& text) {
  constexpr std::size_t kLongestLine = 300;
  std::string lines;
  std::istringstream all(text);
  for (std::string line; std::getline(all, line);)
    if (!line.empty()) lines += "  " + line.substr(0, kLongestLine) + "\n";
  return lines;
}

/// Returns the state and the log of the service's latest failed task, or else of its latest task.
std::string task_lines(const RehearsalContext& context, const TaskProgress& tasks, std::size_t service) {
  const CensusTask* shown = nullptr;
  const auto has_ended = [](const CensusTask& task) { return task.phase >= TaskPhase::complete; };
  for (const CensusTask& task : tasks.census())
    if (task.service == service && task.phase != TaskPhase::stopped &&
        (shown == nullptr || has_ended(task) || !has_ended(*shown)))
      shown = &task;
  const std::string& name = context.plan.application->services[service].name;
  if (shown == nullptr || !shown->engine) {
    const char* constraints = "{{range .Spec.TaskTemplate.Placement.Constraints}}constraint: {{.}}\n{{end}}";
    const std::string& deployed = context.plan.application->services[service].deployed;
    return fmt::format("{}: {}\n", name, shown == nullptr ? "no node meets its constraints" : shown->state) +
           indented(
               ask(context.programs, first_manager(context), {"service", "inspect", "--format", constraints, deployed})
                   .out);
  }
  const Engine& engine = context.engines[*shown->engine];
  const std::string head = fmt::format("{} on {}: {}\n", name, engine.name, shown->state);
  if (shown->container.empty()) return head;
  const Outcome logs = ask(context.programs, engine, {"logs", "--tail", kLogLines, shown->container});
  const char* last_check =
      "{{with .State.Health}}{{range .Log}}{{if .ExitCode}}health check: exit code {{.ExitCode}} "
      "{{json .Output}}\n{{end}}{{end}}{{end}}";
  const std::string checks = ask(context.programs, engine, {"inspect", "--format", last_check, shown->container}).out;
  return head + indented(logs.out + logs.err + checks.substr(0, checks.find('\n')));
}

/// Describes how the client failed. Returns an empty string if it is steady or has never failed.
std::string client_failure(const std::string& client, const RequestLog& log) {
  if (planner::drills::is_steady(log, now())) return "";
  const planner::drills::ClientSeen seen = planner::drills::client_seen(log, 0, now());
  if (seen.failed == 0) return "";
  if (seen.failed == seen.sent) return fmt::format("{} never succeeded ({}).", client, seen.last_failure);
  return fmt::format("{} kept failing, {} of {} times ({}).", client, seen.failed, seen.sent, seen.last_failure);
}

std::string failures_of_clients(const ApplicationClients& clients) {
  const std::string of_probe = client_failure("the probe", clients.requests());
  const std::string of_writer = client_failure("--write", clients.writes());
  if (of_probe.empty() && of_writer.empty()) return "Swarm kept starting new tasks.";
  return of_probe.empty() || of_writer.empty() ? of_probe + of_writer : of_probe + " " + of_writer;
}

/// A program that fails some seconds after its start looks healthy until then, so a start gets more time to show it.
double rest_needed(const planner::drills::RehearsedApplication& application, const TaskProgress& tasks, bool is_start) {
  if (!is_start) return kAtRest;
  const auto matters = [&](std::size_t service) { return application.services[service].is_drill_target; };
  if (std::ranges::any_of(tasks.failing(), matters))
    return std::min(kAfterFailure, std::max(application.wait_s, kAtRest));
  return application.has_clients() ? kAtRest : kHopeless;
}

ApplicationWatch watch_until_clear(RehearsalContext& context, const ApplicationClients& clients,
                                   const std::vector<EngineIndex>& engines, const std::vector<EngineIndex>& asked,
                                   bool is_start) {
  const planner::drills::RehearsedApplication& application = *context.plan.application;
  ApplicationWatch watch{TaskProgress(application, engines, now())};
  TaskProgress& tasks = watch.tasks;
  const double start = now(), patience = application.wait_s + kHopeless;
  double last_look = start;
  const auto is_slowed_down = [&] {
    return !tasks.fails_on_any_machine() && machine_was_busy(std::max(start, now() - patience), now());
  };
  wait_until(kLongestWatch + application.wait_s, [&] {
    restart_exited(context);
    if (auto census = take_census(context, asked)) {
      last_look = now();
      tasks.look(std::move(*census), last_look);
    }
    const double at_rest = tasks.at_rest_for(now());
    watch.answers = clients.are_steady();
    watch.complete = at_rest >= rest_needed(application, tasks, is_start) &&
                     !lacks_task(application, tasks, &ApplicationService::is_drill_target);
    const bool lacks_member =
        at_rest >= kHopeless && lacks_task(application, tasks, &ApplicationService::is_drill_target);
    if (watch.answers && (watch.complete || lacks_member)) return true;
    if (at_rest >= kHopeless && lacks_task(application, tasks, &ApplicationService::needed)) return true;
    if (watch.answers && at_rest > 0) return false;  // The wait ends in a check above, or after a task fails.
    const double waited = tasks.without_progress_for(now());
    return tasks.is_rejected() || (waited > patience && (waited > kPatienceIfBusy * patience || !is_slowed_down()));
  });
  watch.is_up =
      application.has_clients() ? watch.answers : !lacks_task(application, tasks, &ApplicationService::needed);
  const bool is_ready = watch.is_up && (watch.complete || !is_start);
  watch.too_busy = !is_ready && is_slowed_down();
  watch.engines_stall =
      !tasks.fails_on_any_machine() && (tasks.is_being_prepared() || now() > last_look + kLongestSilence);
  return watch;
}

}  // namespace

std::optional<planner::drills::TaskCensus> take_census(RehearsalContext& context,
                                                       const std::vector<EngineIndex>& engines) {
  for (const EngineIndex manager : managers_on(context)) {
    if (!std::ranges::binary_search(engines, manager)) continue;
    const Engine& engine = context.at(manager);
    const auto list = [&](const char* path) { return ask_api(engine, {.path = path, .limit = 10}); };
    const HttpReply tasks = list("/tasks");
    if (!tasks.ok()) continue;
    const HttpReply services = list("/services"), nodes = list("/nodes");
    if (!services.ok() || !nodes.ok()) continue;
    if (const auto swarm =
            planner::live::read_swarm({.nodes = nodes.body, .services = services.body, .tasks = tasks.body}))
      return planner::drills::census_of(context.plan, *swarm);
  }
  return std::nullopt;
}

planner::drills::TaskCensus wait_for_census(RehearsalContext& context) {
  std::optional<planner::drills::TaskCensus> census;
  if (wait_until(kAnswerOfManager, [&] { return (census = take_census(context, all_on(context))).has_value(); }))
    return std::move(*census);
  throw Error(
      ExitCode::machine,
      fmt::format("no manager has listed the tasks for {:.0f} s, so this machine may be too busy. Docker says: {}",
                  kAnswerOfManager, words_of(ask(context.programs, first_manager(context), {"service", "ls"}))));
}

ApplicationWatch watch_start(RehearsalContext& context, const ApplicationClients& clients) {
  return watch_until_clear(context, clients, all_on(context), all_on(context), true);
}

ApplicationWatch watch_application(RehearsalContext& context, const ApplicationClients& clients,
                                   const std::vector<EngineIndex>& engines, const std::vector<EngineIndex>& asked) {
  return watch_until_clear(context, clients, engines, asked, false);
}

void say_why_not_up(const RehearsalContext& context, const ApplicationClients& clients, const ApplicationWatch& watch) {
  const planner::drills::RehearsedApplication& application = *context.plan.application;
  std::set<std::size_t> broken = watch.complete ? std::set<std::size_t>() : watch.tasks.failing();
  for (const std::size_t service : watch.tasks.without_task()) broken.insert(service);
  std::vector<std::size_t> shown;
  std::vector<std::string> names;
  for (const std::size_t service : broken)
    if (application.services[service].is_drill_target)
      names.push_back(application.services[shown.emplace_back(service)].name);
  std::string text = fmt::format("no task of {} keeps running.", planner::text::join(names, " or "));
  if (names.empty()) {
    text = failures_of_clients(clients);
    if (watch.complete && application.probe && planner::drills::is_steady(clients.requests(), now()))
      return context.speaker.cannot_count(text + " The probe is answered, so check that command.");
    if (!watch.too_busy && !watch.answers)
      text += " Check that option, or raise --wait if the application only needs longer.";
    shown.assign(broken.begin(), broken.end());
    for (std::size_t service = 0; service < application.services.size(); ++service)
      if (application.services[service].is_drill_target) shown.push_back(service);
  }
  if (watch.too_busy)
    text = "The application had not come up when the time was over: " + text;
  else if (watch.engines_stall)
    text = "Docker has not started all tasks in time, so the application could not be tried.";
  text += "\n";
  for (std::size_t i = 0; i < shown.size() && i < kServicesShown; ++i)
    text += task_lines(context, watch.tasks, shown[i]);
  if (watch.too_busy)
    context.speaker.too_busy(text);
  else if (watch.engines_stall)
    context.speaker.trouble(text);
  else
    context.speaker.never_up(text);
}

}  // namespace rehearse
}  // namespace cli
