#pragma once
// How long Swarm takes to react to a loss, computed from its own constants.

namespace planner::failure {

struct Span {
  double least = 0;  // seconds
  double most = 0;
};

/// For the loss of one or more nodes, and a service with the default restart delay and without a health check.
struct Failover {
  Span down_leader_outside;      // from the death until `docker node ls` shows Down; the leader is up
  Span down_leader_inside;       // the leader died too
  Span replaced_leader_outside;  // until a replacement starts on another node that has the image
  Span replaced_leader_inside;
};

/// `heartbeat` is the dispatcher's heartbeat period in seconds.
Failover failover_times(double heartbeat);

}  // namespace planner::failure
