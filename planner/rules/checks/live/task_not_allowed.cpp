// Tasks of a running Swarm on nodes that the constraints of their service exclude.
#include <fmt/format.h>

#include <map>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::task_not_allowed {
namespace {

/// The first constraint that excludes the node; empty if none does.
std::string excluded_by(const live::Node& node, const live::RunningService& service) {
  if (service.constraints.empty()) return {};
  const docker::NodeAttributes attributes = live::attributes_of(node);
  for (const std::string& text : model::values_of(service.constraints))
    if (const auto constraint = docker::parse_constraint(text); constraint && !docker::matches(attributes, *constraint))
      return text;
  return {};
}

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::map<std::string_view, const live::Node*> nodes;
  for (const live::Node& node : dump.nodes) nodes.emplace(node.id, &node);
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services)
    for (const live::Task& task : service.tasks) {
      const auto node = nodes.find(task.node);
      if (!task.should_run() || node == nodes.end() || live::is_down(*node->second)) continue;
      const std::string constraint = excluded_by(*node->second, service);
      if (constraint.empty()) continue;
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {service.name, fmt::format("a task runs on {}, which its constraint {} excludes",
                                                 live::name_of(*node->second), text::shortened(constraint))},
           .where = service.where,
           .place = service.name,
           .help = "docker service update --force SERVICE places its tasks again"});
      break;
    }
  return findings;
}

}  // namespace

extern const RulePage page;  // task_not_allowed.md

extern const Rule rule{
    .name = "task-not-allowed",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::task_not_allowed
