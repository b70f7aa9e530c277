// tests/engines/swarm/deploy_on_engines shows the behaviour of Swarm on which this file relies.
#include "planner/operations/deploy/task_tally.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/input/stackfile/update_policy.hpp"

namespace planner::deploy {
namespace {

class TaskCounter {
 public:
  TaskCounter(const RunningService& service, bool runs_once, const std::set<std::string>& earlier)
      : service_(service),
        policy_(at(*service.comparable, "TaskTemplate/RestartPolicy")),
        runs_once_(runs_once),
        earlier_(earlier) {}

  /// The newest task must come first.
  void add(const Task& task, bool is_current) {
    if (task.desired == "remove") return;
    const std::string slot = service_.is_global() ? task.node : std::to_string(task.slot);
    const bool is_newest = seen_.insert(slot).second;
    // Its node was drained or lost, and nothing takes its place.
    const bool is_stopped =
        !task.is_live() && is_current && is_newest && has_condition("none") && !service_.is_global();
    if (task.has_ended() || is_stopped)
      add_ended(task, is_current, is_newest, is_current && ended_.insert(slot).second);
    else if (!task.is_live())
      return;
    else if (!is_current)
      tally.outdated.push_back(&task);
    else if (task.is_running())
      tally.running.push_back(&task);
    else if (!task.is_held_back() || !is_periodic())
      tally.starting.push_back(&task);
  }

  Tally tally;

 private:
  bool has_condition(const char* condition) const { return text_at(policy_, "Condition") == condition; }

  /// A long delay before each restart makes a service run from time to time.
  bool is_periodic() const {
    constexpr std::int64_t kMinute = 60'000'000'000;
    return has_condition("any") && number_at(policy_, "Delay") >= kMinute;
  }

  /// Swarm stops an unhealthy task in such a way that it may end with exit code 0.
  bool may_finish(bool is_newest) const {
    if (runs_once_) return is_newest;
    if (!service_.ports.empty()) return false;
    return has_condition("any") ? is_periodic() : is_newest && !stackfile::has_health_check(service_);
  }

  bool is_given_up_after(const Task& task) const {
    return has_condition("none") || (task.is_complete() && !has_condition("any")) ||
           (task.desired == "shutdown" && number_at(policy_, "MaxAttempts") > 0);
  }

  std::string error_of(const Task& task) const {
    if (!task.has_ended()) return "Swarm has stopped the task, as it does if a node is drained or lost";
    if (!task.is_complete()) return task.error.empty() ? "the task has " + task.state : task.error;
    return stackfile::has_health_check(service_)
               ? "the task ended with exit code 0, probably because Swarm stopped it when its health check failed"
               : "the task ended with exit code 0";
  }

  void add_ended(const Task& task, bool is_current, bool is_newest, bool is_last_to_end) {
    if (task.was_evicted()) return;
    const bool is_news = !earlier_.contains(task.id);
    if (is_news && tally.last_failure == nullptr) {
      tally.last_failure = &task;
      tally.last_error = error_of(task);
    }
    if (!is_current) return;
    if (task.is_complete() && may_finish(is_newest)) {
      tally.finished += is_last_to_end ? 1 : 0;
      return;
    }
    if (is_news && tally.own_failure == nullptr) {
      tally.own_failure = &task;
      tally.own_error = error_of(task);
      tally.has_health_check = stackfile::has_health_check(service_);
    }
    tally.failed.push_back(&task);
    if (is_newest && is_given_up_after(task)) ++tally.abandoned;
  }

  const RunningService& service_;
  const Spec& policy_;
  bool runs_once_;
  const std::set<std::string>& earlier_;
  std::set<std::string> seen_, ended_;  // slots
};

}  // namespace

const Task* Tally::pending() const {
  const auto found = std::ranges::find_if(starting, &Task::is_pending);
  return found == starting.end() ? nullptr : *found;
}

bool Tally::is_at_work() const {
  const auto has_begun = [](const Task* task) { return !task->node.empty() && !task->is_held_back(); };
  return !running.empty() || std::ranges::any_of(starting, has_begun) || std::ranges::any_of(outdated, has_begun);
}

Tally tally_of(const RunningService& service, bool runs_once, const std::set<std::string>& replaced,
               const std::set<std::string>& earlier) {
  TaskCounter counter(service, runs_once, earlier);
  for (const Task& task : service.tasks) counter.add(task, task.is_current && !replaced.contains(task.id));
  return std::move(counter.tally);
}

int wanted_tasks(const RunningService& service, const Tally& tally) {
  if (service.is_global()) return tally.up() + tally.abandoned + tally.open();
  return service.is_job() ? model::bounded(number_at(*service.comparable, "Mode/ReplicatedJob/TotalCompletions"))
                          : service.count();
}

bool has_finished(const RunningService& service, const Tally& tally) {
  return tally.finished > 0 && tally.finished >= wanted_tasks(service, tally) && tally.open() == 0;
}

}  // namespace planner::deploy
