#pragma once
// One drill of the user's own application: its clients run through the loss and the return, and its writes are counted.
#include <cstdint>
#include <set>

#include "cli/rehearse/application_clients.hpp"
#include "cli/rehearse/application_deploy.hpp"

namespace cli {
inline namespace rehearse {

struct RunningApplication {
  RehearsalContext& context;
  ApplicationClients& clients;
  const DeployedApplication& deployed;
  bool works = true;                   // false after a drill from which it has not come back
  std::set<std::int64_t> stored = {};  // the writes of earlier drills that were still there after the last one
};

/// The application must work, and the log of its clients must have the writes since the last drill.
planner::drills::DrillSeen run_application_drill(RunningApplication& running, const planner::drills::Drill& drill,
                                                 int number);

}  // namespace rehearse
}  // namespace cli
