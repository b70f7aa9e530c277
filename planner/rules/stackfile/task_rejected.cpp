// Values that only the nodes check, when they create a container.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/stack_troubles.hpp"

namespace planner::rules::task_rejected {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  search:
    image: registry.example/search:1
    sysctls:
      vm.max_map_count: 262144
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  search:
    image: registry.example/search:1
    sysctls:
      net.core.somaxconn: 1024
)"}};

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

extern const Rule rule{
    .name = "task-rejected",
    .severity = text::Severity::error,
    .on_defaults = true,
    .summary = "a value that Swarm accepts and every node rejects",
    .why =
        "Swarm does not check the options of a container: capabilities, users, the working directory, a host name of "
        "over "
        "64 bytes, signals, limits, kernel settings, paths of Windows, options of the log driver and of local volumes, "
        "addresses of name servers, a limit under 6 MB of memory or 0.01 CPUs. `docker stack deploy` succeeds, `docker "
        "service ls` shows 0/3, and each node rejects its task every 5 seconds. `docker service ps --no-trunc` shows "
        "the "
        "reason. A container can set kernel settings for its own network (net.*, but not net.core.rmem_max and others "
        "that the node has once), message queues and System V IPC; vm.max_map_count belongs to the node. Seen on "
        "engines "
        "20.10, 26.1 and 28.\n"
        "Source: https://github.com/moby/moby/blob/master/daemon/container.go",
    .fix = "Write a value that the engine accepts, or set it on the nodes.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::task_rejected
