// Tasks that do not fit after the loss of a zone, if the spec has no goal for it.
#include <fmt/format.h>

#include <algorithm>

#include "planner/capacity/capacity_words.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/where_of.hpp"

namespace planner::rules::replicas_do_not_fit_after_loss {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
b = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
c = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }

[services.api]
image    = "registry.example/api:1"
replicas = 12
reserve  = { cpus = 2, memory = "1GiB" }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = { count = 3, cpus = 4, memory = "16GiB" } }
b = { managers = 1, workers = { count = 3, cpus = 4, memory = "16GiB" } }
c = { managers = 1, workers = { count = 3, cpus = 4, memory = "16GiB" } }

[services.api]
image    = "registry.example/api:1"
replicas = 12
reserve  = { cpus = 2, memory = "1GiB" }
)"}};

text::Finding finding_of(const capacity::LevelCapacity& zones, const capacity::Bottleneck& bottleneck,
                         const stackfile::Stack& stack) {
  const std::string others =
      zones.crowded > 1 ? fmt::format(" (and of {} more of {} zones)", zones.crowded - 1, zones.domains) : "";
  const std::string& name = bottleneck.services.front();
  return {.severity = text::Severity::warning,
          .message = fmt::format("after the loss of {}{} {}", zones.most_crowded->lost.front(), others,
                                 capacity::bottleneck_words(bottleneck)),
          .where = where_of(stack, name),
          .place = name,
          .help = capacity::capacity_cure(*zones.most_crowded)};
}

std::vector<text::Finding> check(const JudgedStack& judged) {
  const std::vector<model::CapacityGoal>& stated = judged.layout.goals.capacity;
  if (std::ranges::find(stated, "zone", &model::CapacityGoal::level) != stated.end()) return {};
  if (judged.capacity.now.fits != capacity::Fits::yes) return {};
  const auto zones = std::ranges::find(judged.capacity.levels, "zone", &capacity::LevelCapacity::level);
  if (zones == judged.capacity.levels.end() || !zones->most_crowded) return {};
  std::vector<text::Finding> findings;
  for (const capacity::Bottleneck& bottleneck : zones->most_crowded->bottlenecks)
    // Else constraints tie it to the zone, or network-too-small reports it: not a lack of room.
    if (bottleneck.may_use > 0 && bottleneck.kind != capacity::Shortage::Kind::addresses)
      findings.push_back(finding_of(*zones, bottleneck, judged.stack));
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "replicas-do-not-fit-after-loss",
    .severity = text::Severity::warning,
    .summary = "all tasks fit, but not after the loss of a zone",
    .why =
        "When a zone fails Swarm starts its tasks elsewhere, where there is room: six nodes of 4 CPUs in three zones "
        "hold 12 tasks of 2 CPUs, the four that are left hold 8, and 4 stay pending until the zone is back. The rule "
        "reports the worst zone, where sizes and reservations, host ports or max_per_node prove it and the spec states "
        "no capacity goal for zones. It leaves out services that constraints tie to the zone.\n"
        "Sources: docs/capacity.md, https://github.com/moby/swarmkit/blob/master/manager/scheduler/filter.go",
    .fix =
        "Add room for one zone's tasks in the others. To check every such loss, state the goal: capacity = { zone = 1 "
        "}. If fewer replicas are enough while a zone is down, allow this finding and give that reason.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::replicas_do_not_fit_after_loss
