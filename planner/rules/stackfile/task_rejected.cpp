// Values that only the nodes check, when they create a container.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/stack_troubles.hpp"

namespace planner::rules::task_rejected {
namespace {

text::Finding word(const stackfile::StackFile&, const stackfile::StackTrouble& trouble) {
  if (trouble.may_be_default)
    return {.severity = text::Severity::warning,
            .message = fmt::format("{}: {}: no task starts on a node unless its daemon.json sets it", trouble.path,
                                   trouble.detail),
            .help = std::string(trouble.instead)};
  const std::string_view result = !trouble.service.empty()
                                      ? "Swarm creates the service, but none of its tasks ever starts"
                                  : trouble.path.starts_with("networks.") ? "no task on it ever starts"
                                                                          : "no task that mounts it ever starts";
  return {.message = fmt::format("{}: {}: {}", trouble.path, trouble.detail, result),
          .help = std::string(trouble.instead)};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::rejected}, word);
}

}  // namespace

extern const RulePage page;  // task_rejected.md

extern const Rule rule{
    .name = "task-rejected",
    .severity = text::Severity::error,
    .on_defaults = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::task_rejected
