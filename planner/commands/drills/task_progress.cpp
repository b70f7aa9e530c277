#include "planner/commands/drills/task_progress.hpp"

#include <algorithm>

namespace planner::drills {
namespace {

constexpr int kMostRejections = 3;

bool has_ended_by_itself(const CensusTask& task) {
  return task.phase == TaskPhase::failed || task.phase == TaskPhase::rejected || task.phase == TaskPhase::complete;
}

}  // namespace

TaskProgress::TaskProgress(const RehearsedApplication& application, std::vector<EngineIndex> engines, double now)
    : application_(application), engines_(std::move(engines)), last_progress_(now) {}

bool TaskProgress::counts(const CensusTask& task) const {
  return task.engine && std::ranges::binary_search(engines_, *task.engine);
}

void TaskProgress::look(TaskCensus census, double now) {
  census_ = std::move(census);
  const bool is_first_look = !ended_before_;
  if (is_first_look) ended_before_.emplace();
  for (const CensusTask& task : census_) {
    if (!has_ended_by_itself(task)) continue;
    if (is_first_look) ended_before_->insert(task.id);
    if (!ended_before_->contains(task.id)) attempts_[{task.service, task.slot}].insert(task.id);
  }
  std::set<std::string> running;
  bool busy = false, unstarted = false;
  for (const CensusTask& task : census_) {
    if (!task.wanted || has_ended_by_itself(task) || task.phase == TaskPhase::pending) continue;
    const Slot slot{task.service, task.slot};
    const bool matters = application_.services[task.service].is_drill_target,
               is_first = !attempts_.contains(slot) && !task.follows_failure;
    if (task.phase == TaskPhase::running && counts(task)) {
      if (matters) running.insert(task.id);
      if (have_run_.insert(slot).second) last_progress_ = now;
      continue;
    }
    busy = busy || matters || is_first;
    if (is_first) last_progress_ = now;
    unstarted = unstarted || (matters && is_first && (task.phase != TaskPhase::starting || !counts(task)));
  }
  if (!unstarted && !all_started_) all_started_ = now;
  if (busy || running != running_) resting_since_.reset();
  if (!busy && !resting_since_) resting_since_ = now;
  running_ = std::move(running);
}

std::vector<std::size_t> TaskProgress::without_task() const {
  std::set<std::size_t> all, fine = services_on(census_, engines_), restarting;
  for (const CensusTask& task : census_)
    if (task.wanted && task.phase != TaskPhase::complete) restarting.insert(task.service);
  for (const CensusTask& task : census_) {
    all.insert(task.service);
    const bool is_done = task.phase == TaskPhase::complete && !restarting.contains(task.service);
    if (is_done && !application_.services[task.service].is_server) fine.insert(task.service);
  }
  std::vector<std::size_t> services;
  for (std::size_t service = 0; service < application_.services.size(); ++service)
    if (!fine.contains(service) && (all.contains(service) || application_.services[service].is_drill_target))
      services.push_back(service);
  return services;
}

std::set<std::size_t> TaskProgress::failing() const {
  std::set<std::size_t> services;
  for (const auto& [slot, tasks] : attempts_) services.insert(slot.first);
  return services;
}

bool TaskProgress::is_being_prepared() const {
  return std::ranges::any_of(census_, [&](const CensusTask& task) {
    return task.wanted && task.phase == TaskPhase::preparing && application_.services[task.service].is_drill_target &&
           !task.follows_failure && !attempts_.contains({task.service, task.slot});
  });
}

bool TaskProgress::fails_on_any_machine() const {
  const auto says = [](const CensusTask& task, const char* words) {
    return task.state.find(words) != std::string::npos;
  };
  std::map<std::size_t, int> exits;
  return std::ranges::any_of(census_, [&](const CensusTask& task) {
    if (!application_.services[task.service].is_drill_target) return false;
    if (task.phase == TaskPhase::pending) return task.wanted && !says(task, "not available");
    if (!has_ended_by_itself(task) || ended_before_->contains(task.id)) return false;
    if (task.phase == TaskPhase::complete && !application_.services[task.service].is_server) return false;
    return !says(task, "unhealthy") && !says(task, "deadline exceeded") && ++exits[task.service] >= kMostRejections;
  });
}

bool TaskProgress::is_rejected() const {
  return std::ranges::any_of(without_task(), [&](std::size_t service) {
    const auto is_rejection = [&](const CensusTask& task) {
      return task.service == service && task.phase == TaskPhase::rejected;
    };
    return application_.services[service].is_drill_target &&
           std::ranges::count_if(census_, is_rejection) >= kMostRejections;
  });
}

}  // namespace planner::drills
