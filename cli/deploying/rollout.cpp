#include "cli/deploying/rollout.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>

#include "cli/console/colours.hpp"
#include "cli/console/patience.hpp"
#include "cli/process/process.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/service_data.hpp"
#include "planner/operations/deploy/task_log.hpp"

namespace cli {
inline namespace deploying {
namespace {

namespace deploy = planner::deploy;
using deploy::Action;
using deploy::Health;

constexpr double kPollSeconds = 1;

std::vector<const deploy::ServiceChange*> services_of(std::span<const deploy::StackChanges> stacks) {
  std::vector<const deploy::ServiceChange*> services;
  for (const deploy::StackChanges& stack : stacks)
    for (const deploy::ServiceChange& service : stack.services)
      if (service.action != Action::remove) services.push_back(&service);
  return services;
}

std::vector<std::string> names_of_stacks(std::span<const deploy::StackChanges> stacks) {
  std::vector<std::string> names;
  for (const deploy::StackChanges& stack : stacks) names.push_back(stack.stack->name);
  return names;
}

std::string unsent_services(const std::map<int, std::vector<const deploy::ServiceChange*>>& stages) {
  std::string line = "These services wait for the job, and were not deployed:";
  for (const auto& [number, services] : stages)
    for (const deploy::ServiceChange* service : services)
      if (service->is_sent() && service->action != Action::remove) line += " " + service->name();
  return line;
}

bool starts_anew(const deploy::ServiceChange* service) {
  return service->action == Action::create || service->action == Action::run;
}

const char* verb_of(Action action) {
  constexpr std::array kVerbs{"Renewing the registry login of", "Creating", "Updating", "Removing", "Running"};
  return kVerbs.at(static_cast<std::size_t>(action));
}

}  // namespace

Rollout::Rollout(Engine& engine, SwarmReader& reader, const deploy::Check& plan, RolloutOptions options,
                 Streams& streams)
    : reader_(reader),
      plan_(plan),
      options_(options),
      streams_(streams),
      sender_(engine, plan.swarm),
      watch_(plan.swarm, now(), options.timeout, plan.request.with_registry_auth) {}

void Rollout::show(const std::string& line) {
  if (options_.shows_progress) tell(streams_, "  {}\n", line);
}

std::vector<Problem> Rollout::compare_secrets() {
  std::vector<Problem> problems;
  for (const deploy::StackChanges& stack : plan_.changes.stacks)
    for (const deploy::ObjectChange& object : stack.objects)
      if (object.is_uncompared)
        if (std::optional<Problem> problem = sender_.compare_secret(*stack.stack, object)) problems.push_back(*problem);
  return problems;
}

std::optional<Problem> Rollout::send_objects(const deploy::StackChanges& stack) {
  for (const deploy::ObjectChange& object : stack.objects) {
    if (object.action == Action::none || object.action == Action::remove) continue;
    show(fmt::format("{} {}", verb_of(object.action), object.object().shown()));
    if (std::optional<Problem> problem = sender_.send(object)) return problem;
  }
  return std::nullopt;
}

/// Waits until their tasks have stopped, which frees their ports and their volumes for the others.
std::optional<Problem> Rollout::remove_services(const Services& stage) {
  for (const deploy::ServiceChange* service : stage)
    if (service->action == Action::remove)
      if (std::optional<Problem> problem = send_service(*service)) return problem;
  for (const deploy::ServiceChange* service : stage)
    if (service->action == Action::remove)
      if (std::optional<Problem> problem = sender_.await_removal(*service->running, options_.timeout)) return problem;
  return std::nullopt;
}

std::optional<RolloutFailure> Rollout::send_stack(const deploy::StackChanges& stack) {
  const auto stopped_by = [&](const Problem& problem) {
    return RolloutFailure{
        fmt::format("the deploy of {} has stopped, and may have changed some of its services", stack.stack->name),
        {problem}};
  };
  if (const std::optional<Problem> problem = send_objects(stack)) return stopped_by(*problem);
  std::map<int, Services> stages;
  for (const deploy::ServiceChange& service : stack.services)
    stages[deploy::stage_of_change(stack, service)].push_back(&service);
  Services jobs, dependencies;
  for (auto stage = stages.begin(); stage != stages.end(); ++stage) {
    if (!jobs.empty() && std::ranges::any_of(stage->second, &deploy::ServiceChange::is_sent))
      if (std::optional<RolloutFailure> failure = wait_for({&stack, 1}, jobs, deploy::kShortWatch)) {
        failure->remarks.push_back(unsent_services({stage, stages.end()}));
        return failure;
      }
    // A dependency may in turn need a service of this stage, so only the last wait judges it.
    if (!dependencies.empty() && std::ranges::any_of(stage->second, starts_anew))
      wait_for({&stack, 1}, std::exchange(dependencies, {}), deploy::kShortWatch);
    if (const std::optional<Problem> problem = remove_services(stage->second)) return stopped_by(*problem);
    for (const deploy::ServiceChange* service : stage->second) {
      if (service->action == Action::remove) continue;
      if (service->is_sent())
        if (const std::optional<Problem> problem = send_service(*service)) return stopped_by(*problem);
      if (stack.stack->stage_of(*service->requested).is_awaited)
        (service->runs_once() ? jobs : dependencies).push_back(service);
    }
  }
  return std::nullopt;
}

std::optional<Problem> Rollout::send_service(const deploy::ServiceChange& service) {
  is_first_state_fresh_ = false;
  show(fmt::format("{} service {}", verb_of(service.action), service.name()));
  return sender_.send(service);
}

void Rollout::add_logs(Stacks stacks, RolloutFailure& failure) {
  for (const deploy::StackChanges& stack : stacks)
    for (const deploy::ServiceChange& service : stack.services) {
      const auto problem = std::ranges::find(failure.problems, service.name(), &Problem::service);
      if (problem == failure.problems.end() || problem->task.empty()) continue;
      const std::vector<std::string> lines = deploy::masked_log(reader_.read_log(problem->task), *stack.stack, service);
      if (!lines.empty())
        failure.remarks.push_back(fmt::format("The log of the failed task of {} ends with:", service.name()));
      for (const std::string& line : lines) failure.remarks.push_back("  " + line);
    }
}

/// An update would run a job again, so only its removal ends the retries.
void Rollout::stop_retries(const deploy::Progress& progress, RolloutFailure& failure) {
  for (const auto& [name, id] : progress.retried_jobs) {
    const std::optional<Problem> kept = sender_.remove_service(name, id);
    for (Problem& problem : failure.problems)
      if (problem.service == name)
        problem.fix = kept ? "Swarm goes on trying it. This stops that: docker service rm " + name
                           : "It was removed, because Swarm would have gone on trying it. To keep the logs of a failed "
                             "run, set deploy.restart_policy.condition to none.";
  }
}

RolloutFailure Rollout::failure_of(Stacks stacks, const deploy::Progress& progress) {
  const std::string names = planner::text::enumerate(names_of_stacks(stacks));
  RolloutFailure failure{progress.has_timed_out ? fmt::format("{} made no progress within the --timeout of {} seconds",
                                                              names, options_.timeout)
                                                : fmt::format("the deploy of {} has failed", names),
                         progress.problems};
  if (options_.shows_logs) add_logs(stacks, failure);  // A job loses its logs when it is removed.
  if (may_change_swarm_) stop_retries(progress, failure);
  if (latest_) std::ranges::move(deploy::data_lost_in(plan_, *latest_), std::back_inserter(failure.problems));
  if (!progress.working.empty())
    failure.remarks.push_back(
        fmt::format("These services run their new version: {}", fmt::join(progress.working, " ")));
  return failure;
}

/// Swarm needs a moment to act on a change, so an outcome counts once it is seen twice.
std::optional<RolloutFailure> Rollout::wait_for(Stacks stacks, const Services& services, int longest_watch) {
  const std::string only_stack = stacks.size() == 1 ? stacks.front().stack->name : "";
  std::optional<Patience> patience;
  std::optional<Health> before;
  watch_.begin(now());
  for (double last_answer = now();; pause_for(kPollSeconds)) {
    const bool is_first = is_first_state_fresh_;
    if (!is_first) latest_ = reader_.read_progress(only_stack);
    if (!is_first && !latest_) {
      patience.reset();
      if (std::exchange(before, std::nullopt)) show("The Swarm does not answer; trying again");
      if (now() - last_answer < options_.timeout) continue;
      return RolloutFailure{"the Swarm does not answer, so the result is unknown",
                            {{"", reader_.failure(), "Run the same command again, which goes on waiting."}}};
    }
    last_answer = now();
    const deploy::Progress progress = watch_.judge(services, is_first ? plan_.swarm : *latest_, now(), longest_watch);
    if (!progress.news.empty()) patience.reset();
    for (const std::string& line : progress.news) show(line);
    const bool is_confirmed = std::exchange(before, progress.health) == progress.health;
    if (progress.health == Health::ready && (is_confirmed || is_first)) return std::nullopt;
    if (progress.has_timed_out || (progress.health == Health::failed && is_confirmed)) {
      patience.reset();
      return failure_of(stacks, progress);
    }
    is_first_state_fresh_ = false;
    if (!patience && options_.shows_progress) patience.emplace(streams_, "waiting");
  }
}

/// A later stack can break an earlier one, and some tasks fail late.
std::optional<RolloutFailure> Rollout::wait() {
  return wait_for(plan_.changes.stacks, services_of(plan_.changes.stacks), deploy::kLongWatch);
}

std::optional<RolloutFailure> Rollout::finish() {
  if (options_.waits)
    if (std::optional<RolloutFailure> failure = wait()) return failure;
  if (latest_)
    if (std::vector<Problem> lost = deploy::data_lost_in(plan_, *latest_); !lost.empty())
      return RolloutFailure{"a service has lost its data", std::move(lost)};
  for (const deploy::StackChanges& stack : plan_.changes.stacks)
    for (const deploy::ObjectChange& object : stack.objects) {
      if (object.action != Action::remove) continue;
      show(fmt::format("Removing {}", object.object().shown()));
      if (const std::optional<Problem> problem = sender_.send(object)) plan_.note(problem->message);
    }
  return std::nullopt;
}

std::optional<RolloutFailure> Rollout::deploy() {
  may_change_swarm_ = true;
  for (Stacks rest = plan_.changes.stacks; !rest.empty(); rest = rest.subspan(1)) {
    std::optional<RolloutFailure> failure = send_stack(rest.front());
    if (!failure && rest.size() > 1) failure = wait_for(rest.first(1), services_of(rest.first(1)), deploy::kShortWatch);
    if (!failure) continue;
    if (rest.size() > 1)
      failure->remarks.push_back(
          fmt::format("These stacks were not deployed: {}", fmt::join(names_of_stacks(rest.subspan(1)), " ")));
    return failure;
  }
  return finish();
}

}  // namespace deploying
}  // namespace cli
