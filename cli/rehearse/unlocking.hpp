#pragma once
// The managers of an autolocked Swarm after their return: unlocked as NEXT.md says.
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Asks a manager for the key, for later. Needs a leader.
void keep_unlock_key(RehearsalContext& context);

struct Unlocking {
  RehearsalContext& context;
  std::vector<planner::drills::EngineIndex> unlocked = {};
  int without_networks = 0;  // how many of `unlocked` lacked their overlay networks
  std::string trouble = {};  // the command that failed, and its words

  /// Unlocks every manager that asks for the key. Fills in `trouble` and returns false where a step fails.
  bool unlock();

  /// Gives `unlocked` their overlay networks back where they lack them. Needs a leader; the key is a new one then.
  bool restore_networks();
};

}  // namespace cli::inline rehearse
