// Values that only the nodes check, when they create a container.
#include <fmt/format.h>

#include "planner/rules/hazards.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::task_rejected {
namespace {

/// The users of the network or volume that has the trouble; empty if it is in a service.
std::vector<std::string> users_of_object(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  const bool network = trouble.path.starts_with("networks.");
  const std::string section = network ? "networks" : "volumes";
  for (const stackfile::StackObject& object : network ? stack.networks : stack.volumes)
    if (trouble.path.starts_with(fmt::format("{}.{}.", section, object.key)))
      return services_with(stack, section, object.key);
  return {};
}

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  if (trouble.may_be_default)
    return {.severity = text::Severity::warning,
            .message = {fmt::format("{}: {}", trouble.path, trouble.detail),
                        "no task starts on a node unless its daemon.json sets it"},
            .help = std::string(trouble.instead)};
  const std::string_view result = !trouble.service.empty()
                                      ? "Swarm creates the service, but none of its tasks ever starts"
                                  : trouble.path.starts_with("networks.") ? "no task on it ever starts"
                                                                          : "no task that mounts it ever starts";
  return {
      .message = {fmt::format("{}: {}", trouble.path, trouble.detail), result},
      .help = std::string(trouble.instead),
      .bearing = {.services = trouble.service.empty() ? users_of_object(stack, trouble) : std::vector<std::string>()}};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::rejected}, word);
}

}  // namespace

extern const RulePage page;  // task_rejected.md

extern const Rule rule{
    .name = "task-rejected",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .only_if = "the daemon.json of every node has the settings that the tasks of {} lack",
    .on_defaults = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::task_rejected
