#pragma once
// The round trips that Swarm bears, in milliseconds. Measured on Docker Engine 20.10, 26.1 and 28.5: docs/distance.md.

namespace planner::docker {

// With this between all managers the leader stayed, no node was Down, and every change was committed.
constexpr double kHarmlessRttMs = 400;

// Two messages a second for Raft's heartbeat fill the queue to a follower: swarmkit
// manager/state/raft/transport/peer.go.
constexpr double kFullQueueRttMs = 500;

// What the engines themselves add to a change on a busy machine, with their state in memory.
constexpr double kOwnWorkMs = 50;

// While a service rolls, Swarm's own changes use the same queue. The median of a user's change stayed below this many
// changes in a row.
constexpr double kChangesAheadWhileRolling = 3;

// Calls that a manager passes on to the leader for `docker service update --detach NAME`.
constexpr double kServiceUpdateCalls = 4;

// A manager that joins: round trips to the leader until it is Ready (TLS, its certificate, the Raft log, its session),
// and the engine's own work.
constexpr double kJoinTripsLeast = 12, kJoinTripsMost = 60;
constexpr double kJoinWorkMs = 1500;

// From an election until the first change: round trips for the votes, and for the new leader's own changes.
constexpr double kTakeOfficeTrips = 25;

}  // namespace planner::docker
