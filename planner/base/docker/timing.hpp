#pragma once
// How fast Swarm notices and reacts to failures. In seconds unless stated otherwise. Source: github.com/moby/swarmkit
// at 3e72cb64 (2026), unchanged in Docker Engine 20.10 to 29; each constant names its source file.

namespace planner::docker {

// manager/state/raft/raft.go: DefaultNodeConfig (TickInterval 1 s, ElectionTick 10, HeartbeatTick 1); the library draws
// the election timeout from 10 to 19 ticks, go.etcd.io/raft raft.go.
constexpr double kElectionLeast = 10;
constexpr double kElectionMost = 19;

// manager/dispatcher/dispatcher.go: DefaultHeartBeatPeriod 5 s, gracePeriodMultiplier 3; period.go: a jitter of 0.5 s,
// whatever the period (defaultHeartBeatEpsilon).
constexpr double kDispatcherHeartbeat = 5;
constexpr double kHeartbeatJitter = 0.5;  // either way
constexpr double kMissedHeartbeats = 3;

// manager/dispatcher/nodes.go: AddUnknown waits twice as long for nodes that do not register after a leader change.
constexpr double kUnknownFactor = 2;

// api/defaults/service.go: the default restart delay of a service.
constexpr double kRestartDelay = 5;

// agent/session.go: dispatcherRPCTimeout, the limit for each heartbeat call of a node.
constexpr double kHeartbeatCallTimeout = 5;

}  // namespace planner::docker
