// Question: how soon after a loss does Swarm start replacement tasks?
// Model: the leader marks a node down three periods after its last heartbeat. Each period is random, within 0.5 s of
// the nominal one. The node died at some moment within a period, so it is marked down two to three periods after its
// death. If the leader died too, the others first elect a new one, which gives every node six periods to register.
// Swarm then creates a replacement task, which waits as application/restart_waits.cpp describes.
//
// Example: period 5 s. Leader outside: 2 · 4.5 = 9 s to 3 · 5.5 = 16.5 s. Inside: an election 10 to 19 ticks after the
// old leader's last message, which it sent at most one tick before it died, and perhaps a second one; then 6 · 4.5 to
// 6 · 5.5 s.
//
// Source: planner/base/docker/timing.hpp. tests/engines/swarm/times_on_engines holds the result against real engines.
#include "planner/analysis/failure/failover.hpp"

#include <algorithm>

#include "planner/analysis/application/restart_waits.hpp"
#include "planner/base/docker/timing.hpp"

namespace planner::failure {
namespace {

Span replaced_after(const Span& down) {
  const application::RestartWaits usual{.delay_s = docker::kRestartDelay};
  return {down.least + usual.delay_s, down.most + docker::kRestartWork + usual.after(2, false)};
}

}  // namespace

Failover failover_times(double heartbeat) {
  const double shortest = std::max(0.0, heartbeat - docker::kHeartbeatJitter);
  const double longest = heartbeat + docker::kHeartbeatJitter;
  const double unknown = docker::kUnknownFactor * docker::kMissedHeartbeats;
  Failover times;
  times.down_leader_outside = {(docker::kMissedHeartbeats - 1) * shortest, docker::kMissedHeartbeats * longest};
  times.down_leader_inside = {docker::kElectionLeast - 1 + unknown * shortest,
                              docker::kElectionsAllowed * docker::kElectionMost + unknown * longest};
  times.replaced_leader_outside = replaced_after(times.down_leader_outside);
  times.replaced_leader_inside = replaced_after(times.down_leader_inside);
  return times;
}

}  // namespace planner::failure
