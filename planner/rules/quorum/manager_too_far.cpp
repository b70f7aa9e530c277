// A manager that is so far from a majority that changes pile up when it leads.
#include <fmt/format.h>

#include "planner/docker/distance_limits.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::manager_too_far {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([net]
fra = { managers = 1 }
ams = { managers = 1 }
ship = { managers = 1 }

[latency]
"net.ship" = { "net.fra" = 600, "net.ams" = 600 }

[network]
dispatcher_heartbeat = "10s"
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([net]
fra = { managers = 1 }
ams = { managers = 1 }
lon = { managers = 1 }
ship = { workers = 1 }

[latency]
"net.ship" = { "net.fra" = 600, "net.ams" = 600 }

[network]
dispatcher_heartbeat = "10s"
)"}};

/// Every leader has a majority nearby, but only while all managers are up.
std::optional<text::Finding> far_after_loss(const Facts& facts) {
  const std::optional<links::SlowLeader>& slow = facts.latency.latency->worst_after_loss;
  if (!slow || slow->commit_ms < docker::kFullQueueRttMs) return std::nullopt;
  const model::Place& place = facts.cluster.topology.places[slow->place];
  return text::Finding{
      .severity = text::Severity::warning,
      .message = fmt::format("without {} the round trip from {} to a majority of the managers takes {}: the quorum "
                             "is kept, but changes in a row pile up until they time out",
                             slow->lost, place.id, text::milliseconds(slow->commit_ms)),
      .where = place.where,
      .place = place.id,
      .help = fmt::format("keep all managers within {} of each other", text::milliseconds(docker::kHarmlessRttMs))};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.latency.latency) return findings;
  for (const links::Leader& leader : facts.latency.latency->leaders) {
    if (leader.commit_ms < docker::kFullQueueRttMs) continue;
    const model::Place& place = facts.cluster.topology.places[leader.place];
    findings.push_back({.severity = text::Severity::warning,
                        .message = fmt::format("the round trip from {} to a majority of the managers takes {}: with "
                                               "the leader there, changes in a row pile up until they time out",
                                               place.id, text::milliseconds(leader.commit_ms)),
                        .where = place.where,
                        .place = place.id,
                        .help = fmt::format("keep managers within {} of each other, and run only workers in {}",
                                            text::milliseconds(docker::kHarmlessRttMs), place.id)});
  }
  if (findings.empty())
    if (std::optional<text::Finding> later = far_after_loss(facts)) findings.push_back(std::move(*later));
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "manager-too-far",
    .severity = text::Severity::warning,
    .summary = "a manager is half a second or more from a majority, now or after one loss",
    .why =
        "The leader sends a follower one message for each round trip. While the follower is behind, Raft's heartbeat "
        "causes two messages a second, so from 500 ms on no time is left for changes. With 500 ms or more between "
        "three managers the third was not Ready two minutes after its join. Any manager may lead.\n"
        "Sources: swarmkit manager/state/raft/transport/peer.go; measurements in docs/distance.md",
    .fix = "Run only workers in the distant place, or give it a Swarm of its own.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::manager_too_far
