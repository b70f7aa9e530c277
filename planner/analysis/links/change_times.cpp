// Question: how long does a change take, given the round trip c to a majority and d to the leader?
// Model: the leader has one queue for each follower, and each message occupies it for a round trip. A change that finds
// it empty takes c; behind a heartbeat it takes up to 2 c. In a row each change needs two messages, the entry and the
// word that it is committed. Each heartbeat takes one more, and a second if its answer finds the follower behind. So of
// each second at least 1 s − 2 c is left for changes, and nothing from c = 0.5 s on. Another manager passes each call
// on to the leader, which adds d.
//
// Example: c = 200 ms. One change takes 200 to 400 ms. In a row it takes 2 / (1 − 0.4) = 3.3 round trips in the mean;
// each takes a whole number of them, so the median is at most 800 ms. The engines add their own work.
//
// Source: swarmkit manager/state/raft/transport/peer.go, run; measured in docs/evidence.md.
// The store is locked until a change is committed (manager/state/store/memory.go). kOwnWorkMs and the rounding up of
// the round trips in a row are fitted to half of the 60 random layouts of tests/engines/distance/measured.jsonl.
#include "planner/analysis/links/change_times.hpp"

#include <algorithm>
#include <cmath>

#include "planner/base/docker/timing.hpp"

namespace planner::links {

ChangeTimes change_times(double commit_ms, double to_leader_ms) {
  ChangeTimes times{commit_ms + to_leader_ms, 2 * commit_ms + to_leader_ms + docker::kOwnWorkMs, std::nullopt,
                    commit_ms + docker::kServiceUpdateCalls * to_leader_ms};
  if (commit_ms >= docker::kFullQueueRttMs) return times;
  const double messages = std::ceil(2 * docker::kFullQueueRttMs / (docker::kFullQueueRttMs - commit_ms));
  times.in_a_row_ms = std::max(times.slow_ms, messages * commit_ms + docker::kOwnWorkMs);
  return times;
}

std::optional<Seconds> time_to_form(std::span<const double> to_first_ms) {
  double least_ms = 0, most_ms = 0;
  for (const double ms : to_first_ms) {
    if (ms >= docker::kFullQueueRttMs) return std::nullopt;
    least_ms += docker::kJoinTripsLeast * ms;
    most_ms += docker::kJoinTripsMost * ms + docker::kJoinWorkMs;
  }
  return Seconds{std::floor(least_ms / 1000), std::ceil(most_ms / 1000)};
}

// The followers count ticks of a second from the leader's last message, which it sent up to a tick before its end.
std::optional<Seconds> time_to_elect(double longest_ms) {
  if (longest_ms >= docker::kFullQueueRttMs) return std::nullopt;
  return Seconds{
      docker::kElectionLeast - 2,
      std::ceil(docker::kElectionMost + (docker::kTakeOfficeTrips * longest_ms + docker::kOwnWorkMs) / 1000)};
}

}  // namespace planner::links
