#pragma once
// This file waits until the user's application in a rehearsal (a test Swarm on this machine) works or clearly fails,
// and explains a failure. It watches the test clients, which keep sending requests to the application, and the census,
// which is the list of all tasks at one moment. Swarm is "at rest" when it has no task to start, and the clients are
// "steady" after 6 seconds of answers without a failure. A service or a data cluster (such as etcd) is "required" if
// the application cannot work without it.
//
// `context` holds the test Swarm's configuration and its Docker engines, one for each node. An EngineIndex selects one
// of those engines.
#include <string>
#include <vector>

#include "cli/rehearse/application_clients.hpp"
#include "planner/commands/drills/task_progress.hpp"

namespace cli {
inline namespace rehearse {

/// Lists the tasks through the first manager among the sorted `engines` that answers. Returns nullopt if none answers.
std::optional<planner::drills::TaskCensus> take_census(RehearsalContext& context,
                                                       const std::vector<planner::drills::EngineIndex>& engines);

/// Lists the tasks through any manager. Retries, because a manager that has just returned may refuse for a while.
/// Throws Error on timeout.
planner::drills::TaskCensus wait_for_census(RehearsalContext& context);

/// ApplicationWatch describes the application at the end of the wait.
struct ApplicationWatch {
  /// `tasks` has followed the tasks during the wait, and holds the last census.
  planner::drills::TaskProgress tasks;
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
/// the tasks make no progress for longer than --wait. Only the tasks on `engines` count. The census comes from the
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
