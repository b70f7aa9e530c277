#pragma once
// Runs a rehearsal of the Swarm or of the network from outside: checks this machine, opens the sandbox, shows the
// progress, cleans up.
#include <string>
#include <vector>

#include "cli/console/error.hpp"
#include "cli/console/streams.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"
#include "planner/commands/pipeline/rehearse.hpp"

namespace cli::inline rehearse {

struct RehearseOptions {
  std::string engine;     // a folder with the programs of an engine; empty: the system's
  std::string image_tar;  // replaces the placeholder image; empty: the placeholder
  bool keep = false;      // leave the Swarm running until interrupted
  std::vector<std::string> images = {};  // archives of docker save
};

/// Runs the rehearsal and prints the result. Returns the exit code: 0 all predictions were right, 1 one was wrong, 3
/// the rehearsal failed, 128 + n interrupted by signal n. Throws Error with exit code 3 if this machine lacks a program
/// or the memory. Always cleans up before it returns.
ExitCode run_and_report(const planner::pipeline::PlannedRehearsal& planned, const RehearseOptions& options,
                        const std::string& format, Streams& streams);

/// `engine`: a folder with the programs of an engine; empty: the system's. Returns the exit code of `conclude`. Throws
/// Error with exit code 3 if this machine lacks a program or the memory.
ExitCode run_network_and_report(const planner::drills::NetworkPlan& plan, const std::string& engine,
                                const std::string& format, Streams& streams);

}  // namespace cli::inline rehearse
