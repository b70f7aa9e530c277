#pragma once
// Works out the dispatcher heartbeat period that a Swarm has, and the one that it needs. Nodes send this heartbeat to a
// manager. When several managers fail at once, a short period can expire before a healthy node has found a live one.
// All periods are in seconds. `cluster` is the model of the Swarm, as read from the user's input.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::docker {

/// Returns the period that the input states, or else Swarm's default.
double heartbeat_of(const model::Cluster& cluster);

/// Returns whether heartbeat_of() is only a guess, because the input is about an existing Swarm and does not show its
/// period. It is never a guess for a spec, the TOML file from which a Swarm is set up.
bool heartbeat_is_assumed(const model::Cluster& cluster);

/// Returns whether a healthy node can miss its heartbeats, and be marked Down, when this many managers fail at once.
bool is_too_short(double heartbeat, int lost_managers);

/// Returns the shortest multiple of Swarm's default period that is long enough for the loss of this many managers.
double heartbeat_for(int lost_managers);

/// Formats the period as a spec and Docker take it: "10s".
std::string heartbeat_text(double heartbeat);

/// Returns the docker command that sets the period in a running Swarm.
std::string heartbeat_command(double heartbeat);

}  // namespace planner::docker
