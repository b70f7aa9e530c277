#include "planner/operations/apply/settled.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::apply {
namespace {

void check_node(const live::Node& node, std::vector<Problem>& problems) {
  if (is_ready(node) && (!node.manager || can_vote(node))) return;
  const std::string& name = live::name_of(node);
  problems.push_back({"",
                      is_ready(node)
                          ? fmt::format("The manager {} is {}.", name, node.manager ? node.manager->reachability : "")
                          : fmt::format("The {} {} is {}.", node.manager ? "manager" : "node", name, node.state),
                      fmt::format("Start it. If it is gone for good, run: {}docker node rm {}",
                                  node.manager ? "docker node demote " + node.id + " && " : "", node.id),
                      {"missing:" + name}});
}

void check_tasks(const Present& present, const live::RunningService& service, const Terms& terms,
                 const Expectation& expected, std::vector<Problem>& problems) {
  const std::string& name = service.name;
  const TaskCount count = count_tasks(present, service);
  const auto found = expected.had.find(name);
  int had = found == expected.had.end() ? 0 : found->second;
  if (!service.is_global()) had = std::min(had, count.wanted);

  const bool may_be_incomplete = terms.allows("missing:" + name);
  int needed = may_be_incomplete ? 0 : count.wanted;
  if (expected.away.empty())
    needed = std::max(needed, had);
  else
    needed -= count.pending + (had > 0 ? count.lost : 0);
  if (count.up >= needed) return;

  Problem problem{name, fmt::format("{} runs {} of {} tasks.", name, count.up, std::max(count.wanted, had)),
                  count.lost > 0 ? "Swarm replaces no task until: docker service update --force " + name
                                 : "This shows why: docker service ps --no-trunc " + name};
  if (may_be_incomplete)
    problem.fix += "\nTo go on without the tasks that this step has stopped, run the same command again.";
  else
    problem.allow = {"missing:" + name};
  problems.push_back(std::move(problem));
}

}  // namespace

std::set<std::string> dispensable_services(const Evaluation& evaluation) {
  std::set<std::string> names;
  for (const failure::ServiceMoves& service : evaluation.moves)
    if (service.requirement >= failure::ServiceRequirement::job) names.insert(service.name);
  return names;
}

std::vector<Problem> find_unsettled(const Present& present, const Terms& terms, const Expectation& expected) {
  std::vector<Problem> problems;
  if (const std::string why = live::why_repair_first(present.swarm); !why.empty())
    problems.push_back({"", "The list of managers is misleading: " + why});
  for (const live::Node& node : present.swarm.nodes)
    if (!expected.down.contains(node.id) && !expected.away.contains(node.id)) check_node(node, problems);
  for (const live::RunningService& service : present.swarm.services) {
    if (model::is_run_once(service) || expected.dispensable.contains(service.name)) continue;
    if (service.is_rolling())
      problems.push_back({service.name,
                          service.name + " is being updated.",
                          "Wait until the update has ended.",
                          {"missing:" + service.name}});
    check_tasks(present, service, terms, expected, problems);
  }
  return not_allowed(std::move(problems), terms);
}

std::vector<Problem> find_leftovers(const Present& present, const std::set<std::string>& node_ids,
                                    const std::set<std::string>& services) {
  std::vector<Problem> problems;
  for (const live::RunningService& service : present.swarm.services) {
    const auto task = std::ranges::find_if(service.tasks, [&](const live::Task& each) {
      return node_ids.contains(each.node) && present.is_ready(each.node) && occupies_node(present, each);
    });
    if (task != service.tasks.end() && services.contains(service.name))
      problems.push_back(
          {service.name,
           fmt::format("{} still runs on {}.", service.name, live::name_of(*present.find_node(task->node))),
           "This shows its tasks: docker service ps --no-trunc " + service.name});
  }
  return problems;
}

Pace pace_of(const Present& present) {
  Pace pace;
  for (const live::RunningService& service : present.swarm.services) {
    for (const live::Task& task : service.tasks) {
      pace.is_moving = pace.is_moving || (task.is_live() && occupies_node(present, task) && !task.is_running());
      pace.replaced += service.is_rolling() && task.is_current && is_up(present, task) ? 1 : 0;
    }
    if (!service.is_rolling()) continue;
    pace.is_moving = true;
    pace.delay_s = std::max(pace.delay_s, stackfile::delay_of(service.update));
  }
  return pace;
}

}  // namespace planner::apply
