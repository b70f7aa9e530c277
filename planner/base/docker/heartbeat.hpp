#pragma once
// The period of the heartbeat that nodes send to the managers: the one that a Swarm has, and the one that it needs.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::docker {

/// In seconds; Swarm's default unless the input shows another.
double heartbeat_of(const model::Cluster& cluster);

/// True if the input is about a Swarm that exists, and does not show its heartbeat. A spec decides it.
bool heartbeat_is_assumed(const model::Cluster& cluster);

/// True if a healthy node can miss its heartbeats, and be marked Down, when so many managers are lost at once.
bool is_too_short(double heartbeat, int lost_managers);

/// The shortest multiple of Swarm's default that is not too short.
double heartbeat_for(int lost_managers);

/// As a spec and Docker take it: "10s".
std::string heartbeat_text(double heartbeat);

/// The command that sets it in a running Swarm.
std::string heartbeat_command(double heartbeat);

}  // namespace planner::docker
