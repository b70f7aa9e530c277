#pragma once
// Runs a rehearsal of the network and prints its result.
#include <string>

#include "cli/console/exit_code.hpp"
#include "cli/console/streams.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"

namespace cli::inline rehearse {

/// `engine`: a folder with the programs of an engine; empty: the system's. Returns the exit code of `conclude`. Throws
/// Error with exit code 3 if this machine lacks a program or the memory.
ExitCode run_network_and_report(const planner::drills::NetworkPlan& plan, const std::string& engine,
                                const std::string& format, Streams& streams);

}  // namespace cli::inline rehearse
