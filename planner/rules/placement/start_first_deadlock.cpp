// Start-first updates that cannot place the new task.
#include <fmt/format.h>

#include "planner/capacity/capacity_words.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::start_first_deadlock {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = { count = 1, labels = { edge = "yes" } } }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }

[services.proxy]
image    = "traefik:3.6"
replicas = 1
where    = ["node.labels.edge == yes"]
ports    = [ { target = 443, published = 443, mode = "host" } ]
update   = { order = "start-first" }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = { count = 1, labels = { edge = "yes" } } }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }

[services.proxy]
image    = "traefik:3.6"
replicas = 1
where    = ["node.labels.edge == yes"]
ports    = [ { target = 443, published = 443, mode = "host" } ]
update   = { order = "stop-first" }
)"}};

std::string reason(const capacity::Bottleneck& bottleneck) {
  if (bottleneck.global) return "no node that runs it has room for the new task next to the old one";
  if (bottleneck.kind == capacity::Shortage::Kind::alone)
    return fmt::format("with the one that an update starts first {}", capacity::bottleneck_words(bottleneck));
  return fmt::format("with one more task {}", capacity::bottleneck_words(bottleneck));
}

std::vector<text::Finding> check(const JudgedStack& judged) {
  std::vector<text::Finding> findings;
  for (const capacity::UpdateStuck& stuck : judged.capacity.stuck) {
    const stackfile::StackService& service = judged.stack.services[stuck.service];
    const std::string when = stuck.lost.empty() ? "" : fmt::format("after the loss of {} ", stuck.lost);
    findings.push_back(
        {.severity = stuck.lost.empty() ? text::Severity::error : text::Severity::warning,
         .message = fmt::format("{}an update of {} never ends: {}", when, service.name, reason(stuck.bottleneck)),
         .where = service.service.where,
         .place = service.name,
         .help = fmt::format("{}{}", judged.of_spec ? "update.order = \"stop-first\"" : "order: stop-first",
                             stuck.bottleneck.global ? "" : ", or make room for one more task")});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "start-first-deadlock",
    .severity = text::Severity::error,
    .summary = "an update that starts the new task first has nowhere to put it",
    .why =
        "With order start-first Swarm starts the new task while the old one still holds its host ports and its "
        "reservations, and still counts against max_per_node. N replicas therefore need room for N + 1, whatever the "
        "parallelism: each new task that runs frees the room of an old one. Three replicas with a host port on three "
        "nodes wait forever, and Swarm reports only `pending`. The finding is an error where this is so now, and a "
        "warning where it is so after the loss of some zone or of some node.\n"
        "Sources: docs/capacity.md, https://github.com/moby/moby/issues/40797, "
        "https://github.com/moby/swarmkit/blob/master/manager/orchestrator/update/updater.go",
    .fix =
        "Set order = \"stop-first\" (Swarm's default), or have one node more than replicas that publish a host port; "
        "in general, leave room for one more task, also while a zone is down.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::start_first_deadlock
