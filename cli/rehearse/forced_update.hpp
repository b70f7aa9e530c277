#pragma once
// The drill of --update: a rolling update that changes nothing, with the service's own settings for updates.
#include <string>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli {
inline namespace rehearse {

struct ForcedUpdate {
  std::string failure;       // why it did not end well, as a clause; empty if it did
  bool had_no_task = false;  // for a while
};

/// Waits for its end.
ForcedUpdate force_update(RehearsalContext& context, const planner::drills::ApplicationService& service);

}  // namespace rehearse
}  // namespace cli
