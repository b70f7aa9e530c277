// Tasks of a running Swarm on nodes that the constraints of their service exclude.
#include <fmt/format.h>

#include <map>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_attributes.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::task_not_allowed {
namespace {

/// The first constraint that excludes the node; empty if none does.
std::string excluded_by(const live::DumpedNode& node, const live::DumpedService& service) {
  if (service.constraints.empty()) return {};
  const docker::NodeAttributes attributes = live::attributes_of(node);
  for (const std::string& text : model::values_of(service.constraints))
    if (const auto constraint = docker::parse_constraint(text); constraint && !docker::matches(attributes, *constraint))
      return text;
  return {};
}

std::vector<text::Finding> check(const live::Dump& dump) {
  std::map<std::string_view, const live::DumpedNode*> nodes;
  std::map<std::string_view, const live::DumpedService*> services;
  for (const live::DumpedNode& node : dump.nodes) nodes.emplace(node.id, &node);
  for (const live::DumpedService& service : dump.services) services.emplace(service.id, &service);
  std::vector<text::Finding> findings;
  std::set<std::string_view> reported;  // services
  for (const live::DumpedTask& task : dump.tasks) {
    const auto node = nodes.find(task.node);
    const auto service = services.find(task.service);
    if (task.desired != "running" || node == nodes.end() || service == services.end() || live::is_down(*node->second))
      continue;
    const std::string constraint = excluded_by(*node->second, *service->second);
    if (constraint.empty() || !reported.insert(task.service).second) continue;
    const std::string& name = live::name_of(*node->second);
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {service->second->name, fmt::format("a task runs on {}, which its constraint {} excludes", name,
                                                        text::shortened(constraint))},
         .where = service->second->where,
         .place = service->second->name,
         .help = "docker service update --force SERVICE places its tasks again"});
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
