// Question: how soon after a loss does Swarm start replacement tasks?
// Model: the leader marks a node down three periods after its last heartbeat. Each period is random, within 0.5 s of
// the nominal one. The node died at some moment within a period, so it is marked down two to three periods after its
// death. If the leader died too, the others first elect a new one, which gives every node six periods to register.
// Swarm then creates a replacement task, which waits for the restart delay while its image is pulled.
//
// Example: period 5 s. Leader outside: 2 · 4.5 = 9 s to 3 · 5.5 = 16.5 s, and 5 s more until the replacement starts.
// Inside: an election 10 to 19 ticks after the old leader's last message, which it sent at most one tick before it
// died; then 6 · 4.5 to 6 · 5.5 s.
//
// Measured on Docker Engine 20.10.24: 29 dead nodes were marked down after 10.1 to 15.8 s (median 12.2); six with a
// heartbeat of 10 s after 21.5 to 29.0 s; nine that died with the leader after 36.3 to 47.4 s. Replacements ran 5.2 s
// later. Swarm notices the dead nodes of a zone one by one, so it first places some replacements on nodes that are
// already dead: with five of ten workers dead at once, the last replacement ran after 25 s.
// Source: planner/base/docker/timing.hpp.
#include "planner/analysis/failure/failover.hpp"

#include <algorithm>

#include "planner/base/docker/timing.hpp"

namespace planner::failure {
namespace {

Span later(const Span& span, double seconds) { return {span.least + seconds, span.most + seconds}; }

}  // namespace

Failover failover_times(double heartbeat) {
  const double shortest = std::max(0.0, heartbeat - docker::kHeartbeatJitter);
  const double longest = heartbeat + docker::kHeartbeatJitter;
  const double unknown = docker::kUnknownFactor * docker::kMissedHeartbeats;
  Failover times;
  times.down_leader_outside = {(docker::kMissedHeartbeats - 1) * shortest, docker::kMissedHeartbeats * longest};
  times.down_leader_inside = {docker::kElectionLeast - 1 + unknown * shortest,
                              docker::kElectionMost + unknown * longest};
  times.replaced_leader_outside = later(times.down_leader_outside, docker::kRestartDelay);
  times.replaced_leader_inside = later(times.down_leader_inside, docker::kRestartDelay);
  return times;
}

}  // namespace planner::failure
