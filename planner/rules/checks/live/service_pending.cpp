// Services of a running Swarm with tasks that have no node, or do not start.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "planner/analysis/outage/given_up.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/input/live/task_slots.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/down_together.hpp"
#include "planner/rules/wording/start_fix.hpp"

namespace planner::rules::service_pending {
namespace {

struct Tasks {
  int running = 0, waiting = 0, unallocated = 0, complete = 0;
  std::set<std::string_view> nodes;  // of those that run
};

Tasks tasks_of(const live::RunningService& service) {
  Tasks tasks;
  for (const live::Task& task : service.tasks) {
    if (task.is_complete()) ++tasks.complete;
    if (!task.should_run()) continue;
    if (task.is_running()) ++tasks.running;
    if (task.is_running()) tasks.nodes.insert(task.node);
    if (task.phase() == live::TaskPhase::unallocated) ++tasks.unallocated;
    if (task.is_pending()) ++tasks.waiting;
  }
  return tasks;
}

/// The allocator moves a task from New to Pending; only then does the scheduler see it.
text::Finding new_finding(const live::RunningService& service, const Tasks& tasks) {
  return {.severity = text::Severity::error,
          .message = {
              fmt::format("{}: {} {} no node and {} still New", service.name, text::counted(tasks.unallocated, "task"),
                          tasks.unallocated == 1 ? "has" : "have", tasks.unallocated == 1 ? "is" : "are"),
              fmt::format("the leader has not allocated addresses, so the scheduler has not seen {}",
                          tasks.unallocated == 1 ? "it" : "them")}};
}

text::Finding waiting_finding(const live::RunningService& service, const Tasks& tasks, const outage::ServiceNow& now) {
  const char* silent = service.listed ? "the table shows no reason" : "the engine gives no reason";
  return {.severity = text::Severity::error,
          .message = {fmt::format("{}: {} {} no node", service.name, text::counted(tasks.waiting, "task"),
                                  tasks.waiting == 1 ? "has" : "have"),
                      now.error.empty() ? silent : error_words(now)}};
}

/// Swarm does not start a task again that ended well.
bool ends(const live::RunningService& service) {
  return service.listed || service.restart_condition() == "none" || service.restart_condition() == "on-failure";
}

/// `guess` stands in place of Docker's reason: a snapshot may have no failed tasks, and a list of services has none.
text::Finding short_finding(const outage::ServiceNow& now, const std::string& missing, std::string_view guess) {
  if (now.rejected)
    return {
        .severity = text::Severity::error,
        .message = {fmt::format("{} does not run, because the nodes reject every task", now.name), error_words(now)}};
  return {.severity = text::Severity::warning,
          .message = now.error.empty() ? fmt::format("{}{}", missing, guess)
                                       : fmt::format("{}. Docker says {}", missing, error_words(now))};
}

std::string count_words(const std::string& service, int running, int wanted) {
  return fmt::format("{}: {} of {} {}", service, running, text::counted(wanted, "replica"),
                     running == 1 || wanted == 1 ? "runs" : "run");
}

std::optional<text::Finding> global_finding(const live::Swarm& dump, const live::RunningService& service,
                                            const Tasks& tasks, const outage::ServiceNow& now) {
  if (service.placement_unknown) {  // only a task that has failed tells that it should run on some node
    if (now.error.empty()) return std::nullopt;
    return short_finding(now, count_words(service.name, now.running, now.wanted), "");
  }
  std::vector<std::string> names;
  for (const live::Node& node : dump.nodes)
    if (live::may_run(service, node) && !tasks.nodes.contains(node.id)) names.push_back(live::name_of(node));
  if (names.empty()) return std::nullopt;
  return short_finding(now, fmt::format("{} is global, but does not run on {}", service.name, text::enumerate(names)),
                       fmt::format(": there it {}is starting, or keeps failing", ends(service) ? "has ended, " : ""));
}

/// `given_up`: the slots that service-given-up reports. `counted`: its row of `docker service ls` has the finding.
std::optional<text::Finding> finding_of(const live::Swarm& dump, const live::RunningService& service,
                                        const Tasks& tasks, const outage::ServiceNow& now, int given_up, bool counted) {
  if (tasks.waiting > 0) return waiting_finding(service, tasks, now);
  if (tasks.unallocated > 0) return new_finding(service, tasks);
  if (counted || model::is_run_once(service) || (service.is_global() && given_up > 0)) return std::nullopt;
  if (service.is_global()) return global_finding(dump, service, tasks, now);
  if (tasks.running + std::max(given_up, ends(service) ? tasks.complete : 0) >= service.count()) return std::nullopt;
  return short_finding(
      now, count_words(service.name, tasks.running, service.count()),
      fmt::format("; the others {}are starting, or keep failing", ends(service) ? "have ended, " : ""));
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dump) return {};
  const live::Swarm& dump = *facts.dump;
  std::map<std::string_view, int> given_up;  // slots, by name
  for (const outage::GivenUp& each : outage::given_up_in(dump)) given_up[each.service->name] = each.empty;
  std::map<std::string_view, outage::ServiceNow> services;
  for (const outage::ServiceNow& each : facts.swarm_now.services) services.emplace(each.name, each);
  const auto now_of = [&](const std::string& name) -> const outage::ServiceNow& {
    return services.try_emplace(name, outage::ServiceNow{.name = name}).first->second;
  };
  const bool nodes_first = down_together(dump).has_value();
  std::vector<text::Finding> findings;
  const auto add = [&](text::Finding finding, const outage::ServiceNow& service, text::SourceRange where) {
    finding.where = where;
    finding.place = service.name;
    finding.help = nodes_first ? std::string(kNodesFirst) : start_help(service);
    finding.bearing = {.kind = text::Bearing::Kind::condition, .things = {service.name}};
    findings.push_back(std::move(finding));
  };
  std::set<std::string_view> counted;
  for (const live::ReplicaCount& count : dump.counts) {
    counted.insert(count.service);
    if (count.running + given_up[count.service] >= count.wanted) continue;
    const outage::ServiceNow& now = now_of(count.service);
    add(short_finding(now, count_words(count.service, count.running, count.wanted),
                      "; the others have no node, have ended, are starting, or keep failing"),
        now, count.where);
  }
  if (!live::has_tasks(dump)) return findings;  // a dump of services alone

  for (const live::RunningService& service : dump.services) {
    const outage::ServiceNow& now = now_of(service.name);
    if (std::optional<text::Finding> finding =
            finding_of(dump, service, tasks_of(service), now, given_up[service.name], counted.contains(service.name)))
      add(std::move(*finding), now, service.where);
  }
  return findings;
}

}  // namespace planner::rules::service_pending
