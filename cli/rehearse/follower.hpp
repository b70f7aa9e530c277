#pragma once
// Follows a plan as it is printed: runs bootstrap.sh and the commands of RUNBOOK.md, and checks
// what the runbook says they must print.
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"
#include "planner/output/runbook/runbook_step.hpp"

namespace cli::inline rehearse {

/// Uses SWARMPLAN_ON, and supplies the addresses that the spec lacks. Throws Error with the script's output if it
/// fails.
void run_bootstrap(RehearsalContext& context);

/// Returns the steps of the runbook's section with this heading, or none if the runbook lacks the section.
std::vector<planner::runbook::RunbookStep> steps_of(const RehearsalContext& context, std::string_view heading);

struct Follower {
  RehearsalContext& context;
  std::map<std::string, std::vector<std::string>> values = {};  // "HOST" → addresses; a command runs once for each
  std::map<std::string, std::string> printed = {};              // by host: what its last command printed
  std::string trouble = {};                                     // the command that failed, and its words
  int cures = 0;  // commands that a step asks for only where something is wrong

  /// Stops at the first command that fails, or does not print what its step says, unless the runbook has a cure.
  /// Fills in `trouble` and returns false then.
  bool follow(std::span<const planner::runbook::RunbookStep> steps);
};

/// Writes the programs that the commands of the runbook need: `ssh`, `sudo` and `systemctl` for the machines here.
void furnish_follower();

}  // namespace cli::inline rehearse
