#pragma once
// This file runs `docker service update --force` in the test Swarm, for `rehearse --update`. This rolling update
// replaces the tasks without changing the service, and follows the service's own update settings. `context` holds the
// test Swarm's configuration and its Docker engines, one for each node.
#include <string>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli {
inline namespace rehearse {

/// ForcedUpdate holds the result of the update.
struct ForcedUpdate {
  /// `failure` says in a clause why the update did not complete. The text is empty on success.
  std::string failure;
  /// If true, the service had no running task at some moment of the update.
  bool had_no_task = false;
};

/// Starts the update of `service`, one of the user's deployed services, and waits until it completes, fails or times
/// out.
ForcedUpdate force_update(RehearsalContext& context, const planner::drills::ApplicationService& service);

}  // namespace rehearse
}  // namespace cli
