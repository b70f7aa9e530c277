// Reports updates of services that are in progress and do not advance.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::update_stuck {
namespace {

/// A pull and a start may take this many seconds. The threshold is our own, because Docker states none.
constexpr double kLongestStep = 30 * 60;

struct Progress {
  std::int64_t newest = 0;              // The last task was created at this time.
  std::int64_t youngest = -1;           // The youngest task in a table is this many seconds old.
  int wanted = 0, old = 0;              // `wanted` tasks should run, and `old` of them run another image.
  std::set<std::string_view> images;    // The tasks that should run have these images, without digests.
  const live::Task* waiting = nullptr;  // This task has the new image and no node.
};

std::string_view without_digest(std::string_view image) { return image.substr(0, image.find('@')); }

std::map<std::string_view, Progress> progress_by_service(const live::Swarm& dump) {
  std::map<std::string_view, std::string_view> images;
  for (const live::RunningService& service : dump.services) images.emplace(service.id, *service.image);
  std::map<std::string_view, Progress> by_service;
  for (const live::Task* each : live::all_tasks(dump)) {
    const live::Task& task = *each;
    if (!task.should_run() && !task.is_held_back()) continue;
    Progress& progress = by_service[task.service];
    const std::string_view planned = images[task.service];
    const bool is_old = !task.image.empty() && task.image != (task.age < 0 ? planned : without_digest(planned)) &&
                        task.image != planned;
    progress.newest = std::max(progress.newest, task.created);
    if (progress.youngest < 0 || task.age < progress.youngest) progress.youngest = task.age;
    ++progress.wanted;
    progress.old += is_old && task.is_running() ? 1 : 0;
    progress.images.insert(without_digest(task.image));
    if (!is_old && task.phase() <= live::TaskPhase::pending) progress.waiting = &task;
  }
  return by_service;
}

double seconds_of(const model::Text& duration) { return docker::parse_docker_duration(*duration).value_or(0); }

/// Returns true if no task was replaced for longer than one step may take. If the dump has no tasks, returns true if
/// the time for all steps has passed.
bool is_overdue(const live::Swarm& dump, const live::RunningService& service, const Progress& progress) {
  const model::UpdatePolicy& policy = service.update_state == "updating" ? *service.update : *service.rollback;
  const double step =
      kLongestStep + seconds_of(policy.delay) + seconds_of(policy.monitor) + seconds_of(service.stop_grace_period);
  if (progress.newest == 0 && progress.youngest >= 0) return static_cast<double>(progress.youngest) > step;
  const double tasks = service.is_global() ? static_cast<double>(dump.nodes.size()) : std::max(service.count(), 1);
  const std::int64_t since = std::max(service.update_started, progress.newest);
  return since > 0 && static_cast<double>(dump.latest - since) > step * (progress.newest > 0 ? 1 : tasks);
}

text::Finding finding_of(const live::Swarm& dump, const live::RunningService& service, const Progress& progress) {
  const std::int64_t seconds = service.update_started > 0 ? dump.latest - service.update_started : 0;
  std::string message =
      fmt::format("{}: its {} has not ended", service.name, service.update_state == "updating" ? "update" : "rollback");
  if (seconds >= 60)
    message += " for at least " + (seconds >= 7200 ? text::counted(static_cast<int>(seconds / 3600), "hour")
                                                   : text::counted(static_cast<int>(seconds / 60), "minute"));
  if (progress.waiting != nullptr)
    message += fmt::format(": it waits, without a timeout, for a task that is {} and has no node",
                           progress.waiting->state == "new" ? "New" : "Pending");
  if (progress.old > 0)
    message += fmt::format("; {} of {} still {} the old image", progress.old, text::counted(progress.wanted, "task"),
                           progress.old == 1 ? "runs" : "run");
  if (progress.old > 0 && progress.old < progress.wanted && progress.waiting == nullptr)
    message += ", so two versions serve";
  return {
      .severity = text::Severity::warning,
      .message = std::move(message),
      .where = service.where,
      .place = service.name,
      .help = progress.waiting != nullptr
                  ? "give that task a node, as the finding service-pending says; the update then goes on by itself"
                  : "docker service ps --no-trunc SERVICE shows the task that it waits for; then update the service "
                    "again, or roll it back"};
}

/// A table does not show the state of an update, only its result.
text::Finding mixed_finding(const live::RunningService& service, const Progress& progress) {
  const std::vector<std::string> images(progress.images.begin(), progress.images.end());
  return {
      .severity = text::Severity::warning,
      .message = {fmt::format("{}: its tasks have different images ({}), and {}", service.name, text::enumerate(images),
                              progress.waiting != nullptr ? "one has no node" : "none has changed for over 30 minutes"),
                  "an update is probably stuck or paused"},
      .where = service.where,
      .place = service.name,
      .help = "docker service inspect --pretty SERVICE shows the state of the update"};
}

}  // namespace

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::map<std::string_view, Progress> by_service = progress_by_service(dump);
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services) {
    const Progress& progress = by_service[service.id];
    const bool has_no_node = progress.waiting != nullptr && progress.waiting->has_no_suitable_node();
    if (service.listed && progress.images.size() > 1 && static_cast<double>(progress.youngest) > kLongestStep)
      findings.push_back(mixed_finding(service, progress));
    if ((service.update_state == "updating" || service.update_state == "rollback_started") &&
        (has_no_node || is_overdue(dump, service, progress)))
      findings.push_back(finding_of(dump, service, progress));
  }
  return findings;
}

}  // namespace planner::rules::update_stuck
