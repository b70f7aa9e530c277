// Services of a running Swarm with tasks that have no node.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/down_together.hpp"
#include "planner/rules/given_up.hpp"
#include "planner/rules/may_run.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::service_pending {
namespace {

struct Tasks {
  int running = 0, waiting = 0, unallocated = 0, complete = 0;
  std::set<std::string_view> nodes;  // of those that run
  std::string_view why;
  std::string_view failure;  // of a task that was rejected or failed
};

std::map<std::string_view, Tasks> tasks_by_service(const live::Dump& dump) {
  std::map<std::string_view, Tasks> by_service;
  for (const live::DumpedTask& task : dump.tasks) {
    Tasks& tasks = by_service[task.service];
    if (task.state == "complete") ++tasks.complete;
    if (task.state == "rejected" || task.state == "failed") tasks.failure = task.why;
    if (task.desired != "running") continue;
    if (task.state == "running") ++tasks.running;
    if (task.state == "running") tasks.nodes.insert(task.node);
    if (task.state == "new") ++tasks.unallocated;
    if (task.state != "pending") continue;
    ++tasks.waiting;
    tasks.why = task.why;
  }
  return by_service;
}

/// Nodes that would take a task if they were up and active.
std::string bring_back(const live::Dump& dump, const live::DumpedService& service) {
  std::vector<std::string> idle, down;
  for (const live::DumpedNode& node : dump.nodes) {
    const bool active = node.availability.empty() || node.availability == "active";
    // Managers are drained on purpose.
    if (active ? !live::is_down(node) || live::is_replaced(node) : node.manager.has_value()) continue;
    live::DumpedNode back = node;
    back.state = back.availability = "";
    if (back.manager) back.manager->reachability.clear();
    if (may_run(service, back)) (live::is_down(node) ? down : idle).push_back(live::name_of(node));
  }
  if (!idle.empty())
    return fmt::format("make {} active again (docker node update --availability active {}); or ", text::enumerate(idle),
                       text::shell_word(idle.front()));
  return down.empty() ? "" : fmt::format("start {}; or ", text::enumerate(down));
}

/// The allocator moves a task from New to Pending; only then does the scheduler see it.
text::Finding new_finding(const live::DumpedService& service, const Tasks& tasks) {
  return {.severity = text::Severity::error,
          .message = fmt::format("{}: {} {} no node and {} still New: the leader has not allocated addresses, so the "
                                 "scheduler has not seen {}",
                                 service.name, text::counted(tasks.unallocated, "task"),
                                 tasks.unallocated == 1 ? "has" : "have", tasks.unallocated == 1 ? "is" : "are",
                                 tasks.unallocated == 1 ? "it" : "them"),
          .where = service.where,
          .place = service.name,
          .help =
              "look for an overlay network that is full or overlaps another one; the leader's log says which "
              "(journalctl -u docker | grep -i alloc). Other constraints or more nodes do not help"};
}

text::Finding waiting_finding(const live::Dump& dump, const live::DumpedService& service, const Tasks& tasks) {
  const char* silent = service.listed ? "the table shows no reason" : "the engine gives no reason";
  const std::string why = tasks.why.empty() ? silent : text::shortened(tasks.why);
  const std::string help = (service.placement_unknown ? "" : bring_back(dump, service)) +
                           (*service.max_per_node > 0 ? "run fewer replicas, allow more on each node, " : "") +
                           "change the placement or the reservations of the service, or add a node that meets them";
  return {.severity = text::Severity::error,
          .message = fmt::format("{}: {} {} no node: {}", service.name, text::counted(tasks.waiting, "task"),
                                 tasks.waiting == 1 ? "has" : "have", why),
          .where = service.where,
          .place = service.name,
          .help = down_together(dump) ? std::string(kNodesFirst) : help};
}

/// Swarm does not start a task again that ended well.
bool ends(const live::DumpedService& service) {
  return service.listed || service.restart_condition() == "none" || service.restart_condition() == "on-failure";
}

/// A snapshot may have no failed tasks, so a service with fewer running tasks than replicas is the only sign of them.
text::Finding short_finding(const live::DumpedService& service, const Tasks& tasks) {
  return {.severity = text::Severity::warning,
          .message =
              fmt::format("{}: {} of {} run; the others {}are starting, or keep failing{}", service.name, tasks.running,
                          text::counted(service.count(), "replica"), ends(service) ? "have ended, " : "",
                          tasks.failure.empty() ? "" : ": " + text::shortened(tasks.failure)),
          .where = service.where,
          .place = service.name,
          .help = "docker service ps --no-trunc SERVICE says why"};
}

std::vector<text::Finding> missing_findings(const live::Dump& dump, const live::DumpedService& service,
                                            const Tasks& tasks) {
  std::vector<std::string> names;
  for (const live::DumpedNode& node : dump.nodes)
    if (may_run(service, node) && !tasks.nodes.contains(node.id)) names.push_back(live::name_of(node));
  if (names.empty()) return {};
  return {{.severity = text::Severity::warning,
           .message = fmt::format("{} is global, but does not run on {}: there it {}is starting, or keeps failing",
                                  service.name, text::enumerate(names), ends(service) ? "has ended, " : ""),
           .where = service.where,
           .place = service.name,
           .help = "docker service ps --no-trunc SERVICE says why"}};
}

std::vector<text::Finding> check(const live::Dump& dump) {
  std::map<std::string_view, int> given_up;  // slots, by name: service-given-up reports these
  for (const GivenUp& each : given_up_in(dump)) given_up[each.service->name] = each.empty;
  std::vector<text::Finding> findings;
  for (const live::ReplicaCount& count : dump.counts)
    if (count.running + given_up[count.service] < count.wanted)
      findings.push_back({.severity = text::Severity::warning,
                          .message = fmt::format("{}: {} of {} run; the others have no node, have ended, are starting, "
                                                 "or keep failing",
                                                 count.service, count.running, text::counted(count.wanted, "replica")),
                          .where = count.where,
                          .place = count.service,
                          .help = "docker service ps --no-trunc SERVICE says why"});
  if (dump.tasks.empty()) return findings;  // a dump of services alone
  std::map<std::string_view, Tasks> by_service = tasks_by_service(dump);
  std::set<std::string_view> counted;
  for (const live::ReplicaCount& count : dump.counts) counted.insert(count.service);
  for (const live::DumpedService& service : dump.services) {
    const Tasks& tasks = by_service[service.id];
    const int ended = std::max(given_up[service.name], ends(service) ? tasks.complete : 0);
    if (tasks.waiting > 0)
      findings.push_back(waiting_finding(dump, service, tasks));
    else if (tasks.unallocated > 0)
      findings.push_back(new_finding(service, tasks));
    else if (counted.contains(service.name) ||
             (service.is_global() && (service.placement_unknown || given_up[service.name] > 0)))
      continue;  // it has its finding, or nothing tells on which nodes it should run
    else if (service.is_global() && !service.is_job())
      std::ranges::move(missing_findings(dump, service, tasks), std::back_inserter(findings));
    else if (!service.is_job() && tasks.running + ended < service.count())
      findings.push_back(short_finding(service, tasks));
  }
  for (text::Finding& finding : findings) finding.bearing.kind = text::Bearing::Kind::condition;
  return findings;
}

}  // namespace

extern const RulePage page;  // service_pending.md

extern const Rule rule{
    .name = "service-pending",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .only_if = "the application can do without the tasks of {} that do not run",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::service_pending
