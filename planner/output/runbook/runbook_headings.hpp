#pragma once
// Defines the section headings of RUNBOOK.md, the generated guide to recovering a Swarm from an outage.
// `swarmplan rehearse` finds the sections by these headings, in order to run their commands on a test Swarm.
#include <string>
#include <string_view>

namespace planner::runbook {

/// This section applies if the quorum still holds, but no further manager may fail.
inline constexpr std::string_view kNothingToSpare = "Managers are down, and the Swarm has a leader";
inline constexpr std::string_view kNoLeader = "The Swarm has no leader";
inline constexpr std::string_view kApplicationStops = "The application has stopped";
/// This section restores a lost quorum, with placeholders for the host names.
inline constexpr std::string_view kAnyLoss = "After any loss: fill in the hosts";
/// This section applies if an autolocked Swarm has lost its quorum permanently, and there is no backup. "They" are the
/// lost managers.
inline constexpr std::string_view kLockedLoss = "Only if they never come back: a new Swarm";
/// This section fixes a manager that has not rejoined. The heading continues with "`active/true`", which the runbook's
/// `docker info` check prints on a working manager.
inline constexpr std::string_view kFixManager = "A manager does not print";
inline constexpr std::string_view kReplaceDead = "Replace the dead managers";
/// This section applies once the lost hosts have been replaced by new machines with the same host names.
inline constexpr std::string_view kNewHosts = "Add replacement hosts with the same names";
inline constexpr std::string_view kUnlock = "Swarm is encrypted and needs to be unlocked";
inline constexpr std::string_view kExpiredHost = "A host with an expired certificate joins again";
inline constexpr std::string_view kUnlockedNetworks = "An unlocked manager has no overlay networks";
inline constexpr std::string_view kBackUp = "Back up the state of the Swarm";
inline constexpr std::string_view kRestore = "Restore the state from a backup";

/// Returns the heading of the section on the permanent loss of a failure domain, such as a zone.
inline std::string heading_of_loss(const std::string& domain) { return "If `" + domain + "` is lost permanently"; }

}  // namespace planner::runbook
