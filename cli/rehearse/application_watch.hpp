#pragma once
// This file waits until the user's application in a rehearsal (a test Swarm on this machine) works or clearly fails,
// and explains a failure. It asks the wait of `deploy` about the tasks, and watches the test clients, which keep
// sending requests. The clients are "steady" after 6 seconds of answers without a failure. A service or a data cluster
// (such as etcd) is "required" if the application cannot work without it.
//
// `context` holds the test Swarm's configuration and its Docker engines, one for each node. An EngineIndex selects one
// of those engines.
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/rehearse/application_clients.hpp"
#include "planner/input/live/swarm.hpp"

namespace cli {
inline namespace rehearse {

/// ApplicationWatch describes the application at the end of the wait.
struct ApplicationWatch {
  /// This is the last look at the Swarm.
  planner::live::Swarm swarm;
  /// These services have no task, or had one that failed during the wait. The indices refer to the plan.
  std::vector<std::size_t> without_task;
  std::set<std::size_t> failing;
  /// Swarm had started the first attempts of all required services at this time, as far as it could place them.
  std::optional<double> all_started;
  /// If true, a required service fails for a reason that a slow machine cannot explain.
  bool fails_on_any_machine = false;
  /// If true, the application answers: the clients are steady, or there are no clients.
  bool answers = false;
  /// If true, Swarm is at rest, and each required service and each member of a required data cluster has a task.
  bool complete = false;
  /// `is_up` equals `answers` if there are clients. Without clients, it says whether each required service has a task.
  bool is_up = false;
  /// If true, the application is not up (or, after watch_start, not `complete`), and the load on the machine may be the
  /// cause.
  bool too_busy = false;
  /// If true, the managers do not answer, or an engine has yet to start a container.
  bool engines_stall = false;
};

/// Waits until Swarm is at rest and the clients are steady. Gives up if a required service stays without a task, or if
/// the tasks make no progress for longer than --wait. Only the tasks on `engines` count. The tasks are read from the
/// managers among `asked`, which must have the quorum. For example, a drained manager is in `asked` but not in
/// `engines`.
ApplicationWatch watch_application(RehearsalContext& context, const ApplicationClients& clients,
                                   const std::vector<planner::drills::EngineIndex>& engines,
                                   const std::vector<planner::drills::EngineIndex>& asked);

/// Works like watch_application on all engines, for the first start after a deploy.
ApplicationWatch watch_start(RehearsalContext& context, const ApplicationClients& clients);

/// Reports why the application is not up, given the result `watch` of one of the two functions above. One sentence is
/// followed by the state and the last log lines of the tasks that may be the cause.
void say_why_not_up(const RehearsalContext& context, const ApplicationClients& clients, const ApplicationWatch& watch);

}  // namespace rehearse
}  // namespace cli
