#pragma once
// Finds the services of a running Swarm whose tasks have ended and will not be restarted, and says how to start them
// again. The input is a dump: the captured output of commands such as `docker inspect` or `docker service ps`. A
// Cluster is swarmplan's model of the nodes and services, and a Stack holds those services in the form of a stack file,
// with their volumes and networks.
#include <string>
#include <vector>

#include "planner/analysis/outage/swarm_now.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::outage {

/// GiveUpReason says why Swarm does not replace a task that has ended.
enum class GiveUpReason {
  not_known,    // The input does not show the reason; a pasted table, for example, lacks the restart policy.
  no_attempts,  // The max_attempts of the restart policy are used up.
  no_restart,   // The restart condition is none.
  no_failure,   // The restart condition is on-failure, and the task has exited with code 0.
};

/// GivenUp describes a service with replica slots that Swarm leaves empty. For a global service, each node counts as a
/// slot.
struct GivenUp {
  const live::RunningService* service = nullptr;
  int empty = 0;   // This many slots have no task that is meant to run.
  int filled = 0;  // This many slots have such a task.
  GiveUpReason reason = GiveUpReason::not_known;
  bool ended_well = true;  // If true, nothing shows that the last task of an empty slot failed or was stopped.
};

/// Returns the services with empty slots, in the order of the dump. The result points into `dump`.
std::vector<GivenUp> given_up_in(const live::Swarm& dump);

/// Returns true if the service has finished its work and needs no restart: it is a one-off job or is declared optional,
/// `ended_well` is true, and its restart attempts are not used up. `cluster` must have been built from `dump`.
bool has_run_once(const live::Swarm& dump, const model::Cluster& cluster, const GivenUp& given_up);

/// Returns the reason why Swarm gave up, the command that starts the service again, and warnings about that command.
/// `cluster` must have been built from `dump`, and `stack` from `cluster`.
RestartAdvice restart_advice_for(const live::Swarm& dump, const model::Cluster& cluster, const stackfile::Stack& stack,
                                 const GivenUp& given_up);

}  // namespace planner::outage
