#pragma once
// This file runs one drill, which is a deliberate failure or update in a test Swarm, against the user's application.
// Test clients send requests and store increasing numbers in the application while the nodes are lost and after they
// return. The drill then counts the acknowledged writes that are gone. `context` holds the test Swarm's configuration
// and its Docker engines, one for each node.
#include <cstdint>
#include <set>

#include "cli/rehearse/application_clients.hpp"
#include "cli/rehearse/application_deploy.hpp"

namespace cli {
inline namespace rehearse {

/// RunningApplication holds the state of the deployed application that carries over from one drill to the next.
struct RunningApplication {
  RehearsalContext& context;
  ApplicationClients& clients;
  /// `deployed` has the definitions with which the services were created.
  const DeployedApplication& deployed;
  /// The flag is false after a drill from which the application has not recovered.
  bool works = true;
  /// `stored` holds the numbers written in earlier drills that were still stored after the last drill.
  std::set<std::int64_t> stored = {};
};

/// Runs the drill and returns the observations, with those of the clients in DrillSeen::application. `number` counts
/// the drills from 0, for the progress display. The application must be working, and the log of its clients must have
/// the writes since the last drill.
planner::drills::DrillSeen run_application_drill(RunningApplication& running, const planner::drills::Drill& drill,
                                                 int number);

}  // namespace rehearse
}  // namespace cli
