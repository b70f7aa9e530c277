#pragma once
// Names the section headings of RUNBOOK.md, the generated guide to recovering a Swarm. Their words are in templates/.
// `swarmplan rehearse` finds the sections by these headings, in order to run their commands on a test Swarm.
#include <string>
#include <string_view>

namespace planner::runbook {

/// This section applies if the quorum still holds, but no further manager may fail.
extern const std::string_view kNothingToSpare;
extern const std::string_view kNoLeader;
extern const std::string_view kApplicationStops;
/// This section restores a lost quorum, with placeholders for the host names.
extern const std::string_view kAnyLoss;
/// This section applies if an autolocked Swarm has lost its quorum permanently, and there is no backup.
extern const std::string_view kLockedLoss;
/// This section fixes a manager that has not rejoined.
extern const std::string_view kFixManager;
extern const std::string_view kReplaceDead;
/// This section applies once the lost hosts have been replaced by new machines with the same host names.
extern const std::string_view kNewHosts;
/// This heading is Docker's own message, which a rehearsal also looks for in the output of an engine.
inline constexpr std::string_view kUnlock = "Swarm is encrypted and needs to be unlocked";
extern const std::string_view kExpiredHost;
extern const std::string_view kUnlockedNetworks;
extern const std::string_view kBackUp;
extern const std::string_view kRestore;

/// Returns the heading of the section on the permanent loss of a failure domain, such as a zone.
std::string heading_of_loss(const std::string& domain);

}  // namespace planner::runbook
