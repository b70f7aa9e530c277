#pragma once
// Handles the stack on the booted Swarm: deploys it, counts its containers, force-updates and removes it.
#include <set>
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Running containers on the engines that were asked.
struct TaskCount {
  std::vector<std::vector<int>> zones;  // by service of the plan, by zone of the plan
  std::set<std::string> ids;            // of containers
};

/// Creates the external objects that the stack needs, deploys it, and returns the result of await_rest. Throws Error if
/// the deploy refuses it.
std::string deploy_stack(RehearsalContext& context);

/// Waits until every task that should run does so on one of these engines or has no suitable node, and no others run
/// there. Returns an empty string, or after `limit` seconds "the services did not settle after `event`" with the
/// reasons.
std::string await_rest(RehearsalContext& context, double limit,
                       const std::vector<planner::drills::EngineIndex>& engines, std::string_view event);

/// Asks the engines themselves, so that it works without a quorum.
TaskCount count_tasks(RehearsalContext& context, const std::vector<planner::drills::EngineIndex>& engines);

/// Runs `docker service update --force …` as printed, one after the other, but without the services' own update delays.
/// Returns the error; empty: none.
std::string mend(RehearsalContext& context, const std::vector<std::string>& commands);

/// Removes the stack and waits until nothing of it is left. Returns the error; empty: none.
std::string remove_stack(RehearsalContext& context);

}  // namespace cli::inline rehearse
