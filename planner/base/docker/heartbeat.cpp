// Question: which heartbeat lets a healthy node find a manager in time, when several managers are lost at once?
// Model: a node talks to one manager, and the leader marks it Down three periods after its last heartbeat. The node
// sends the next one after one period. If its manager is silent, it gives up after 5 s, pauses, and tries another at
// random. It avoids a manager that has failed it, so at worst it tries each lost one once. All of this must fit into
// the two periods that are left. A manager talks to itself, and is not affected.
//
// Example: two managers are lost. Two attempts and their pauses take up to 10.4 s, and two default periods can be 9 s.
//
// If the leader is lost too, every manager fails the node until the election is over, so it no longer knows which ones
// to avoid. A longer heartbeat then makes it less likely that the node is marked Down, but none rules that out.
// Source: planner/base/docker/timing.hpp; github.com/moby/swarmkit remotes/remotes.go.
#include "planner/base/docker/heartbeat.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "planner/base/docker/timing.hpp"

namespace planner::docker {
namespace {

constexpr double kRegistering = 1;  // The attempt that succeeds takes this many seconds.

double shortest_heartbeat(int lost_managers) {
  double search = kRegistering;
  double pause = 0;
  for (int attempt = 0; attempt < lost_managers; ++attempt) {
    pause = std::min(kFirstSessionPause + 2 * pause, kLongestSessionPause);
    search += kHeartbeatCallTimeout + pause;
  }
  return search / (kMissedHeartbeats - 1) + kHeartbeatJitter;
}

}  // namespace

double heartbeat_of(const model::Cluster& cluster) {
  const std::optional<model::StatedTime>& stated = cluster.network.dispatcher_heartbeat;
  return stated ? stated->seconds : kDispatcherHeartbeat;
}

bool heartbeat_is_assumed(const model::Cluster& cluster) {
  return !cluster.network.dispatcher_heartbeat && (cluster.live || !cluster.has_layout());
}

bool is_too_short(double heartbeat, int lost_managers) {
  return lost_managers > 1 && heartbeat < shortest_heartbeat(lost_managers);
}

double heartbeat_for(int lost_managers) {
  return std::ceil(shortest_heartbeat(lost_managers) / kDispatcherHeartbeat) * kDispatcherHeartbeat;
}

std::string heartbeat_text(double heartbeat) {
  if (heartbeat == std::floor(heartbeat)) return fmt::format("{:.0f}s", heartbeat);
  return fmt::format("{:.0f}ms", std::ceil(heartbeat * 1000));
}

std::string heartbeat_command(double heartbeat) {
  return "docker swarm update --dispatcher-heartbeat " + heartbeat_text(heartbeat);
}

}  // namespace planner::docker
