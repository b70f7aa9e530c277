#include "cli/rehearse/application_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/rehearse/load_gauge.hpp"
#include "cli/rehearse/stack_deploy.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/drills/rehearsed_tasks.hpp"

namespace cli {
inline namespace rehearse {
namespace {

using planner::drills::ApplicationService;

using planner::drills::EngineIndex;
using planner::live::Task;
using planner::live::TaskPhase;

// The times are in seconds.
/// The limit is added to --wait. It is high because a health check may have a long start period.
constexpr double kLongestWatch = 900;
constexpr double kLongestSilence = 30;  // The managers count as stalled after this time without an answer.
constexpr double kPatienceIfBusy = 3;   // A busy machine multiplies the usual wait by this factor.
constexpr std::size_t kServicesShown = 4;
constexpr const char* kLogLines = "10";

bool lacks_task(const RehearsalContext& context, const ApplicationWatch& watch, bool ApplicationService::*kind) {
  return std::ranges::any_of(watch.without_task,
                             [&](std::size_t each) { return context.plan.application->services[each].*kind; });
}

std::string state_of(const Task& task) {
  return task.error.empty() ? task.state : fmt::format("{} ({})", task.state, task.error);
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
std::string task_lines(const RehearsalContext& context, const planner::live::Swarm& swarm, std::size_t service) {
  const std::vector<Task>& tasks = planner::drills::tasks_of(context.plan, swarm, service);
  auto found = std::ranges::find_if(tasks, &Task::has_ended);
  if (found == tasks.end())
    found = std::ranges::find_if(tasks, [](const Task& task) { return task.phase() != TaskPhase::stopped; });
  const Task* shown = found == tasks.end() ? nullptr : &*found;
  const std::optional<EngineIndex> node =
      shown == nullptr ? std::nullopt : planner::drills::engine_of(context.plan, swarm, *shown);
  const std::string& name = context.plan.application->services[service].name;
  if (!node) {
    const char* constraints = "{{range .Spec.TaskTemplate.Placement.Constraints}}constraint: {{.}}\n{{end}}";
    const std::string& deployed = context.plan.application->services[service].deployed;
    return fmt::format("{}: {}\n", name, shown == nullptr ? "no node meets its constraints" : state_of(*shown)) +
           indented(
               ask(context.programs, first_manager(context), {"service", "inspect", "--format", constraints, deployed})
                   .out);
  }
  const Engine& engine = context.engines[*node];
  const std::string head = fmt::format("{} on {}: {}\n", name, engine.name, state_of(*shown));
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

/// Follows the tasks with the wait of a deploy, which also watches each new task for a while.
class TaskWatch {
 public:
  TaskWatch(RehearsalContext& context, const std::vector<EngineIndex>& engines, double patience, bool is_start)
      : context_(context),
        engines_(engines),
        wait_(static_cast<int>(patience), is_start ? planner::deploy::kLongWatch : planner::deploy::kShortWatch) {}

  void look(planner::live::Swarm swarm, ApplicationWatch& watch) {
    const planner::drills::RehearsalPlan& plan = context_.plan;
    watch.swarm = std::move(swarm);
    if (!failures_) failures_.emplace(plan, watch.swarm);
    std::set<std::string> targets;
    for (std::size_t service = 0; service < plan.application->services.size(); ++service)
      if (plan.application->services[service].is_drill_target &&
          !planner::drills::has_done_its_job(plan, watch.swarm, service))
        targets.insert(plan.application->services[service].deployed);
    progress = wait_.judge(watch.swarm, targets, host_names(context_, engines_), now());
    last_look = now();

    const std::vector<const Task*> attempts = failures_->first_attempts(watch.swarm, true);
    is_preparing = std::ranges::any_of(attempts, [](const Task* task) { return task->phase() < TaskPhase::starting; });
    const bool is_starting = !failures_->first_attempts(watch.swarm, false).empty();
    if (is_starting) last_start = now();
    is_at_rest = progress.open == 0 && !is_starting;
    is_rejected = failures_->is_rejected(watch.swarm);
    watch.without_task = planner::drills::without_task(plan, watch.swarm, engines_);
    watch.failing = failures_->failing(watch.swarm);
    watch.fails_on_any_machine = failures_->fails_on_any_machine(watch.swarm);
    if (!watch.all_started && !is_preparing && !has_task_on_lost_node(watch.swarm)) watch.all_started = now();
  }

  planner::deploy::Progress progress;
  double last_look = now(), last_start = now();
  bool is_at_rest = false, is_preparing = false, is_rejected = false;

 private:
  bool has_task_on_lost_node(const planner::live::Swarm& swarm) const {
    const planner::drills::RehearsalPlan& plan = context_.plan;
    std::vector<EngineIndex> lost;
    for (const EngineIndex engine : plan.engines.indices())
      if (!std::ranges::binary_search(engines_, engine)) lost.push_back(engine);
    return std::ranges::any_of(planner::drills::services_on(plan, swarm, lost), [&](std::size_t service) {
      return plan.application->services[service].is_drill_target;
    });
  }

  RehearsalContext& context_;
  const std::vector<EngineIndex>& engines_;
  planner::deploy::SteadyWatch wait_;
  std::optional<planner::drills::FailuresSince> failures_;
};

/// A first start may take as long as its health check allows, so the patience begins when none is left.
ApplicationWatch watch_until_clear(RehearsalContext& context, const ApplicationClients& clients,
                                   const std::vector<EngineIndex>& engines, const std::vector<EngineIndex>& asked,
                                   bool is_start) {
  const planner::drills::RehearsedApplication& application = *context.plan.application;
  const double start = now(), patience = application.wait_s + planner::deploy::kShortWatch;
  ApplicationWatch watch;
  TaskWatch tasks(context, engines, patience, is_start);
  const auto is_slowed_down = [&] {
    return !watch.fails_on_any_machine && machine_was_busy(std::max(start, now() - patience), now());
  };
  wait_until(kLongestWatch + application.wait_s, [&] {
    restart_exited(context);
    if (std::optional<planner::live::Swarm> swarm = read_tasks(context, asked)) tasks.look(std::move(*swarm), watch);
    watch.answers = clients.are_steady();
    watch.complete = tasks.is_at_rest && !lacks_task(context, watch, &ApplicationService::is_drill_target) &&
                     !(is_start && tasks.progress.health == planner::deploy::Health::failed);
    if (tasks.is_rejected ||
        (tasks.is_at_rest && (watch.answers || lacks_task(context, watch, &ApplicationService::needed))))
      return true;
    const bool may_still_start = tasks.progress.open > 0 && tasks.progress.health != planner::deploy::Health::failed &&
                                 !tasks.progress.has_timed_out && now() < tasks.last_look + patience;
    const double waited = now() - tasks.last_start;
    return !may_still_start && waited > patience && (waited > kPatienceIfBusy * patience || !is_slowed_down());
  });
  watch.is_up = application.has_clients() ? watch.answers : !lacks_task(context, watch, &ApplicationService::needed);
  const bool is_ready = watch.is_up && (watch.complete || !is_start);
  watch.too_busy = !is_ready && is_slowed_down();
  watch.engines_stall =
      !watch.fails_on_any_machine && (tasks.is_preparing || now() > tasks.last_look + kLongestSilence);
  return watch;
}

}  // namespace

ApplicationWatch watch_start(RehearsalContext& context, const ApplicationClients& clients) {
  return watch_until_clear(context, clients, all_on(context), all_on(context), true);
}

ApplicationWatch watch_application(RehearsalContext& context, const ApplicationClients& clients,
                                   const std::vector<EngineIndex>& engines, const std::vector<EngineIndex>& asked) {
  return watch_until_clear(context, clients, engines, asked, false);
}

void say_why_not_up(const RehearsalContext& context, const ApplicationClients& clients, const ApplicationWatch& watch) {
  const planner::drills::RehearsedApplication& application = *context.plan.application;
  std::set<std::size_t> broken = watch.complete ? std::set<std::size_t>() : watch.failing;
  for (const std::size_t service : watch.without_task) broken.insert(service);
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
    text += task_lines(context, watch.swarm, shown[i]);
  if (watch.too_busy)
    context.speaker.too_busy(text);
  else if (watch.engines_stall)
    context.speaker.trouble(text);
  else
    context.speaker.never_up(text);
}

}  // namespace rehearse
}  // namespace cli
