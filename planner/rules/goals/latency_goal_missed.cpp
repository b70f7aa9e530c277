// A manager that may lead needs longer to commit than the goal commit_latency allows.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::latency_goal_missed {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([goals]
commit_latency = "50ms"

[us]
west = { managers = 1 }
mid  = { managers = 1 }
east = { managers = 1 }

[latency]
"us.west" = { "us.mid" = 60, "us.east" = 65 }
"us.mid"  = { "us.east" = 8 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([goals]
commit_latency = "50ms"

[us]
south = { managers = 1 }
mid   = { managers = 1 }
east  = { managers = 1 }

[latency]
"us.south" = { "us.mid" = 30, "us.east" = 35 }
"us.mid"   = { "us.east" = 8 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::StatedTime>& goal = facts.cluster.goals.commit_latency;
  if (!goal || !facts.quorum) return {};
  const double limit = goal->seconds * 1000;
  if (!facts.latency.latency) {
    const std::string& reason = facts.latency.reason;
    return {{.severity = text::Severity::warning,
             .message = fmt::format("the goal to commit in {} could not be judged: {}", text::milliseconds(limit),
                                    reason.empty() ? "the spec gives no round-trip time" : reason),
             .where = goal->where,
             .help = "give rtt_ms in [[links]], a matrix in [latency], or a location to every region"}};
  }
  const links::Latency& latency = *facts.latency.latency;
  if (facts.limits.commit_latency->met) return {};
  const auto worst = std::ranges::max_element(latency.leaders, {}, &links::Leader::commit_ms);
  const std::string& place = facts.cluster.topology.places[worst->place].id;
  return {{.message = fmt::format("the goal to commit in {} is missed: with the leader in {} a change takes {}{}, the "
                                  "round trip to the {} of {} managers that must write it",
                                  text::milliseconds(limit), place, text::milliseconds(latency.worst_ms),
                                  latency.estimated ? " (estimated from coordinates)" : "", facts.quorum->majority,
                                  facts.quorum->managers),
           .where = goal->where,
           .place = place,
           .help = fmt::format("Swarm has no way to pin the leader: move the managers of {} closer to the others (the "
                               "best leader needs {}), or raise the goal",
                               place, text::milliseconds(latency.best_ms))}};
}

}  // namespace

extern const Rule rule{
    .name = "latency-goal-missed",
    .severity = text::Severity::error,
    .in_story = true,
    .summary = "some manager that may lead needs longer to commit than [goals] allows",
    .why =
        "A change is committed when a majority of the managers has written it, so it takes the round trip from the "
        "leader to its nearest majority. Any manager may lead, and Swarm offers no way to pin the leader, so the "
        "slowest one decides. The finding is a warning where no round-trip time is known. You choose the threshold: "
        "Docker names no limit. The goal is compared with that round trip, because on Docker Engine 20.10, 26.1 and "
        "28.5 the median of single changes was a few milliseconds above it. Changes in a row take twice as long or "
        "more (docs/distance.md).\n"
        "Sources: https://raft.github.io/raft.pdf (5.3), https://docs.docker.com/engine/swarm/raft/",
    .fix =
        "Put the managers where each of them is near a majority, or raise commit_latency. A distant place can have "
        "workers without a manager.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::latency_goal_missed
