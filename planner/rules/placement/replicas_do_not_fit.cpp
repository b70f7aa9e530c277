// Tasks that do not fit on any node, without any failure.
#include "planner/capacity/capacity_words.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/where_of.hpp"

namespace planner::rules::replicas_do_not_fit {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
b = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
c = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }

[services.api]
image    = "registry.example/api:1"
replicas = 12
reserve  = { cpus = 2.5, memory = "1GiB" }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
b = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
c = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }

[services.api]
image    = "registry.example/api:1"
replicas = 8
reserve  = { cpus = 1.2, memory = "1GiB" }
)"}};

std::vector<text::Finding> check(const JudgedStack& judged) {
  std::vector<text::Finding> findings;
  for (const capacity::Bottleneck& bottleneck : judged.capacity.now.bottlenecks) {
    if (bottleneck.may_use == 0) continue;  // not a lack of room; another rule reports it
    if (bottleneck.kind == capacity::Shortage::Kind::addresses) continue;  // network-too-small reports it
    const std::string& name = bottleneck.services.front();
    findings.push_back({.message = capacity::bottleneck_words(bottleneck) + ", the rest stays pending",
                        .where = where_of(judged.stack, name),
                        .place = name,
                        .help = capacity::capacity_cure(judged.capacity.now, &bottleneck)});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "replicas-do-not-fit",
    .severity = text::Severity::error,
    .summary = "the nodes have no room for all tasks",
    .why =
        "Swarm starts a task only on a node that has the CPUs, memory and generic resources free that it reserves, the "
        "host ports that it publishes, and fewer tasks of its service than max_per_node. If no node has that, the task "
        "stays pending, and `docker stack deploy` reports nothing. A node of 4 CPUs holds 1 task of 2.5, so six hold 6 "
        "of 12. The rule reports only what swarmplan can prove: by a sum, by the minimum cut of a flow, or by a search "
        "through all placements. It also judges a stack file that is given with a spec, each file as if it ran alone.\n"
        "Sources: docs/capacity.md, https://github.com/moby/swarmkit/blob/master/manager/scheduler/filter.go",
    .fix = "Add nodes or larger ones, reserve less, or run fewer replicas. Only reservations count, limits do not.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::replicas_do_not_fit
