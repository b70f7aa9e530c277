// tests/engines/swarm/deploy_on_engines shows the behaviour of Swarm on which this file relies.
#include "planner/operations/deploy/watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "planner/analysis/outage/task_errors.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::deploy {
namespace {

constexpr int kMostFailures = 10;           // for each replica; then the deploy does not wait for the timeout
constexpr int kMostLateFailures = 2;        // Swarm does not roll back for these.
constexpr double kBeyondLongestLife = 1.5;  // A task is watched for longer than those lived that failed late.
constexpr double kStuckAfter = 10;          // seconds for which a task may stay pending although a node can take it

double seconds_of_update(const RunningService& service, const std::string& key) {
  return static_cast<double>(number_at(*service.comparable, "UpdateConfig/" + key)) / 1e9;
}

std::string forced_update(const std::string& name) { return "docker service update --force --detach " + name; }

/// Returns the task that shows why the service is not ready, or null.
const Task* task_at_fault(const Tally& tally) {
  const Task* pending = tally.pending();
  return pending != nullptr && !pending->error.empty() ? pending : tally.last_failure;
}

std::string as_sentence(std::string_view clause) {
  return fmt::format("{}{}.", text::upper(clause.substr(0, 1)), clause.substr(1));
}

/// Only a task that has started has a log. For the others, the table of errors knows the cause.
std::string first_steps(const std::string& name, const Task* task, bool stores_logins) {
  const std::string logs = "docker service logs --tail 50 ";
  if (task == nullptr) return logs + name;
  const outage::TaskError* known = outage::find_task_error(task->error);
  if (known == nullptr || known->command.starts_with(logs))
    return task->has_run() ? logs + task->id : "docker service ps --no-trunc " + name;
  std::string steps = as_sentence(known->meaning) + " " + as_sentence(known->fix);
  if (known->of_pull && !stores_logins) steps += "\nIf the nodes need your login, add --with-registry-auth";
  return task->has_run() ? steps + "\n" + logs + task->id : steps;
}

/// These are the engine's words.
bool is_unhealthy(const Task* task) {
  return task != nullptr &&
         (task->error.find("unhealthy") != std::string::npos || task->error.find("health check") != std::string::npos);
}

/// Returns lines on what Swarm does with a health check and Compose does not, if that check keeps the service down.
std::string advice_on_check(const Tally& tally) {
  const bool has_failed = tally.ended_with_zero() ? tally.has_health_check : is_unhealthy(tally.own_failure);
  if (!has_failed &&
      (!tally.failed.empty() || std::ranges::count(tally.starting, TaskPhase::starting, &Task::phase) == 0))
    return "";
  return "\nSwarm stops a task whose health check fails. If it needs longer to start, raise healthcheck.start_period."
         "\nThe name of a service resolves only once its check has passed, so the check must not need that name, also "
         "not through another service.";
}

/// Returns the settings in which the service differs from what the deploy has sent or compared.
std::vector<std::string> settings_apart(const ServiceChange& change, const RunningService& service) {
  std::vector<std::string> settings;
  const bool is_scheduled = model::is_scheduled(*change.requested);
  for (const Difference& difference : differences_of(*service.comparable, *change.target.comparable))
    if (!is_scheduled || (difference.setting != "deploy.replicas" && difference.setting != "deploy.labels"))
      settings.push_back(difference.setting);
  settings.erase(std::unique(settings.begin(), settings.end()), settings.end());
  if (!settings.empty() && settings.front() == "image")
    std::erase(settings, "deploy.labels");  // One repeats the image.
  return settings;
}

/// A task on a node that the service must leave has the present settings, and is outdated all the same.
std::set<std::string> tasks_to_replace(const ServiceChange& change, const RunningService& service, const Swarm& swarm) {
  std::set<std::string> ids = change.replaced;
  if (std::ranges::all_of(service.tasks, &Task::has_current_placement)) return ids;
  const Nodes fitting = fitting_nodes(swarm, service);
  for (const Task& task : service.tasks)
    if (task.is_live() && !task.node.empty() && std::ranges::count(fitting, task.node, &Node::id) == 0)
      ids.insert(task.id);
  return ids;
}

}  // namespace

Watch::Watch(const Swarm& before, double now, int patience, bool stores_logins)
    : patience_(patience), stores_logins_(stores_logins) {
  for (const RunningService& service : before.services) {
    note_earlier_crashes(service);
    for (const Task& task : service.tasks) {
      old_tasks_.insert(task.id);
      if (task.has_ended()) old_failures_.insert(task.id);
      const std::int64_t age = std::max({before.latest, service.changed, task.changed}) - task.changed;
      if (task.is_running()) running_since_[task.id] = now - static_cast<double>(age);
    }
  }
  begin(now);
}

/// If this version has failed late again and again, a task that is younger than those shows nothing yet.
void Watch::note_earlier_crashes(const RunningService& service) {
  std::vector<double> lives;
  for (const Task& task : service.tasks)
    if (const auto life = static_cast<double>(task.changed - task.created);
        task.is_current && task.state == "failed" && life >= kLongWatch && kBeyondLongestLife * life <= patience_)
      lives.push_back(life);
  if (lives.size() < kMostLateFailures) return;
  history_[service.name] = {
      .has_started = true, .late_failures = kMostLateFailures - 1, .longest_life = std::ranges::max(lives)};
}

void Watch::begin(double now) {
  most_progress_ = 0;
  deadline_ = now + patience_;
}

double Watch::watch_time(const Look& look) const {
  const double monitor = seconds_of_update(look.service, "Monitor");
  const double usual =
      std::clamp<double>(look.history.failures > 0 ? kLongWatch : monitor, kShortWatch, look.longest_watch);
  return std::min<double>(std::max(usual, kBeyondLongestLife * look.history.longest_life), patience_);
}

double Watch::youngest_age(const Look& look) const {
  double latest = running_since_.at(look.tally.running.front()->id);
  for (const Task* task : look.tally.running) latest = std::max(latest, running_since_.at(task->id));
  return look.now - latest;
}

void Watch::note_tasks(const Look& look) {
  History& history = look.history;
  for (const Task* task : look.tally.running)
    if (running_since_.emplace(task->id, look.now).second && look.service.is_rolling()) ++replaced_tasks_;
  for (const Task* task : look.tally.failed) {
    if (old_failures_.contains(task->id) || !seen_failures_.insert(task->id).second) continue;
    ++history.failures;
    const auto since = running_since_.find(task->id);
    if (since == running_since_.end() || look.now - since->second < kLongWatch) continue;
    if (old_tasks_.contains(task->id) && history.longest_life == 0) continue;  // It may have run for weeks.
    ++history.late_failures;
    history.longest_life = std::max(history.longest_life, look.now - since->second);
  }
  if (look.tally.up() == 0 || std::exchange(history.has_started, true)) return;
  const bool has_run_before = !look.tally.running.empty() && old_tasks_.contains(look.tally.running.back()->id);
  for (auto& [name, other] : history_)  // A service may fail until another one has started.
    if (&other != &history && !has_run_before) other.failures = other.late_failures = 0;
}

/// Swarm no longer tries to place a pending task once its service has been updated.
bool Watch::is_stuck(const Look& look) const {
  const Task* task = look.tally.pending();
  const bool is_forgotten = task != nullptr && (old_tasks_.contains(task->id) || task->changed < look.service.changed);
  std::optional<double>& since = look.history.stuck_since;
  if (!is_forgotten || !outage::waits_only_for_a_node(task->error) ||
      usable_nodes(fitting_nodes(look.swarm, look.service)).empty())
    since.reset();
  else if (!since)
    since = look.now;
  return since && look.now - *since >= kStuckAfter;
}

std::optional<Watch::Verdict> Watch::judge_spec(const Look& look) const {
  const std::string& state = look.service.update_state;
  const std::string reason = look.tally.last_error.empty() ? look.service.update_message : look.tally.last_error;
  const std::vector<std::string> apart = settings_apart(look.change, look.service);
  if (state == "rollback_paused" && !has_finished(look.service, look.tally))
    return Verdict{Health::failed, "its update failed, and so did the rollback: " + reason};
  if (apart.empty()) return std::nullopt;  // An earlier rollback may have led to the very spec that is requested.
  if (state == "rollback_started") return Verdict{Health::waiting, "it is being rolled back: " + reason};
  if (state.starts_with("rollback")) return Verdict{Health::failed, "it was rolled back: " + reason};
  return Verdict{Health::failed,
                 fmt::format("it differs from your files in {}, and has the image {}. Another deploy or a change by "
                             "hand may have overwritten it",
                             text::enumerate(apart), shown_image(*look.service.image))};
}

/// Swarm replaces no further task while it waits for one that no node can take.
Watch::Verdict Watch::judge_left_down(const Look& look) const {
  const auto old = static_cast<std::size_t>(std::ranges::count_if(look.tally.outdated, &Task::is_running));
  if (old == 0) return {};
  if (std::exchange(look.history.held_up_tasks, old) != old || look.tally.pending() == nullptr)
    look.history.held_up_since = look.now;
  if (look.now - look.history.held_up_since < kStuckAfter + seconds_of_update(look.service, "Delay"))
    return {Health::waiting, fmt::format("{} of its tasks have the old version", old)};
  return {Health::failed,
          fmt::format("{} of its tasks keep the old version while Swarm waits for one that no node can take", old),
          "To update them now, deploy it with fewer replicas."};
}

Watch::Verdict Watch::judge_missing_tasks(const Look& look) const {
  const Tally& tally = look.tally;
  const int wanted = wanted_tasks(look.service, tally);
  const Task* newest = tally.starting.empty() ? nullptr : tally.starting.front();
  const std::string state =
      newest == nullptr ? "" : "a task is " + (newest->state == "ready" ? "starting" : newest->state);
  const std::string reason =
      newest == nullptr || newest->error.empty() ? tally.own_error : state + ": " + newest->error;
  const bool is_hopeless = look.history.failures >= kMostFailures * std::max(wanted, 1) && !is_any_starting_;
  Verdict verdict{is_hopeless ? Health::failed : Health::waiting,
                  fmt::format("{} of {} tasks are ready{}{}", tally.up(), wanted, reason.empty() ? "" : "; ", reason)};
  if (reason.empty() && !state.empty()) verdict.detail = "; " + state;
  if (reason == tally.own_error && tally.ended_with_zero() && !tally.has_health_check)
    verdict.advice = "If it should run only once, set deploy.restart_policy.condition to none.";
  if (const Task* task = tally.pending(); task != nullptr && old_tasks_.contains(task->id))
    verdict.advice = forced_update(look.service.name) + "  # when a node can take its task";
  return verdict;
}

Watch::Verdict Watch::judge_running_tasks(const Look& look) const {
  const Tally& tally = look.tally;
  const auto is_stopping = [&](const Task& task) { return !task.is_live() && is_seen_running(task, look.swarm); };
  if (look.change.action != Action::none && std::ranges::any_of(look.service.tasks, is_stopping))
    return {Health::waiting, "its earlier tasks are stopping"};
  if (tally.running.empty()) return {};
  if (look.change.runs_once())
    return {Health::waiting, "it has not finished" + (tally.own_error.empty() ? "" : "; " + tally.own_error)};
  const double age = youngest_age(look);
  if (look.service.is_rolling()) {
    const double usual = seconds_of_update(look.service, "Monitor") + seconds_of_update(look.service, "Delay");
    return {age < usual + kLongWatch ? Health::watched : Health::waiting, "Swarm is monitoring its update"};
  }
  if (age >= watch_time(look)) return {};
  if (look.now >= deadline_ + watch_time(look))
    return {Health::waiting, "its tasks do not keep running: " + tally.last_error};
  return {Health::watched, "it has started, and must keep running for a while"};
}

Watch::Verdict Watch::judge_service(const Look& look) const {
  const Tally& tally = look.tally;
  const std::string& name = look.service.name;
  const int wanted = wanted_tasks(look.service, tally);
  const bool is_stuck_now = is_stuck(look);
  if (std::optional<Verdict> verdict = judge_spec(look)) return *verdict;
  if (model::is_scheduled(*look.change.requested)) return {};
  if (look.change.is_left_down) return judge_left_down(look);
  // Swarm pauses an update even if the task ends well.
  if (has_finished(look.service, tally)) return {Health::ready, "it has finished"};
  if (look.service.is_paused())
    return {Health::failed,
            "its update is paused: " + (tally.last_error.empty() ? look.service.update_message : tally.last_error),
            "docker service rollback --detach " + name};
  if (tally.abandoned > 0 && tally.up() < wanted && look.service.is_job())
    return {Health::failed, "it has failed: " + tally.own_error,
            "docker service rm " + name + "  # otherwise a new leader of the Swarm runs it again"};
  if (tally.abandoned > 0 && tally.up() < wanted)
    return {Health::failed, "its restart policy allows no further attempt: " + tally.own_error,
            look.change.runs_once() ? "The next deploy runs it again." : forced_update(name) + "  # runs it again"};
  if (look.history.late_failures >= kMostLateFailures && !look.change.runs_once())
    return {Health::failed,
            fmt::format("its tasks fail after up to {:.0f} seconds, too late for Swarm to roll back: {}",
                        look.history.longest_life, tally.own_error),
            look.service.previous ? "docker service rollback --detach " + name : ""};
  if (is_stuck_now)
    return {Health::failed,
            "its task stays pending although a node can take it, because the service was updated meanwhile",
            forced_update(name) + "  # starts a new task"};
  if (look.service.is_global() && wanted == 0) {
    if (!usable_nodes(fitting_nodes(look.swarm, look.service)).empty()) return {Health::waiting, "it has no task yet"};
    return {look.service.ports.empty() ? Health::ready : Health::failed,
            "it has no task, because no active node meets its constraints"};
  }
  return tally.open() > 0 || tally.up() != wanted ? judge_missing_tasks(look) : judge_running_tasks(look);
}

void Watch::add_verdict(const Look& look, const Verdict& verdict, Progress& progress) const {
  const std::string& name = look.service.name;
  const Tally& tally = look.tally;
  progress.health = std::max(progress.health, verdict.health);
  const bool is_retried_now = !std::ranges::all_of(tally.starting, &Task::has_no_suitable_node);
  if (verdict.health != Health::ready && (verdict.health != Health::failed || is_retried_now)) ++progress.open;
  const bool is_news =
      look.change.action != Action::none || verdict.health != Health::ready || !look.history.told.empty();
  const std::string words = !verdict.why.empty()   ? verdict.why
                            : look.change.is_off() ? "it is stopped"
                                                   : "it is running";
  if (is_news && verdict.health != Health::failed && std::exchange(look.history.told, words) != words)
    progress.news.push_back(name + ": " + words);
  if (verdict.health <= Health::watched) {
    if (look.change.action != Action::none) progress.working.push_back(name);
    return;
  }
  const bool has_failed_before = look.change.action == Action::none && !tally.failed.empty() &&
                                 old_failures_.contains(tally.failed.back()->id) && look.change.settings.empty();
  const Task* at_fault = task_at_fault(tally);
  progress.problems.push_back(
      {name,
       fmt::format("{}: {}{}{}", name, has_failed_before ? "it failed earlier, and has not changed: " : "", verdict.why,
                   verdict.detail),
       first_steps(name, at_fault, stores_logins_) + (verdict.advice.empty() ? "" : "\n") + verdict.advice +
           advice_on_check(tally),
       {},
       at_fault != nullptr && at_fault->has_run() ? at_fault->id : ""});
  const bool is_retried =
      !tally.failed.empty() && tally.abandoned == 0 && settings_apart(look.change, look.service).empty();
  if (!look.change.runs_once() || !is_retried) return;
  if (tally.running.empty() || youngest_age(look) < kShortWatch)
    progress.retried_jobs[name] = look.service.id;
  else
    progress.problems.back().fix +=
        "\nAnother attempt is running. To stop it and all further ones: docker service rm " + name;
}

Progress Watch::judge(std::span<const ServiceChange* const> services, const Swarm& swarm, double now,
                      int longest_watch) {
  Progress progress;
  std::vector<Look> looks;
  const std::set<std::string> none;
  for (const ServiceChange* change : services) {
    if (const RunningService* service = swarm.find_service(change->name())) {
      // What failed before this deploy sent the service says nothing about this deploy.
      Tally tally = tally_of(*service, change->runs_once(), tasks_to_replace(*change, *service, swarm),
                             change->action == Action::none ? none : old_failures_);
      looks.push_back({*change, *service, swarm, std::move(tally), history_[change->name()], now, longest_watch});
      note_tasks(looks.back());
    } else {
      progress.health = Health::failed;
      progress.problems.push_back({change->name(), change->name() + ": it does not exist"});
    }
  }
  is_any_starting_ = std::ranges::any_of(looks, [](const Look& look) {
    return !look.history.has_started && look.history.failures == 0 && !look.tally.starting.empty() &&
           look.tally.pending() == nullptr;
  });
  int reached = replaced_tasks_;
  double pause = 0;
  for (const Look& look : looks) {
    add_verdict(look, judge_service(look), progress);
    reached += look.tally.up();
    if (look.service.is_rolling() && look.tally.starting.empty())
      pause = std::max(pause, seconds_of_update(look.service, "Delay"));
  }
  if (reached > most_progress_) deadline_ = now + pause + patience_;
  most_progress_ = std::max(most_progress_, reached);
  progress.has_timed_out = progress.health == Health::waiting && now >= deadline_;
  return progress;
}

}  // namespace planner::deploy
