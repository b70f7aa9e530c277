#pragma once
// Runs a whole rehearsal, of the Swarm or of the network, inside the sandbox: boots the engines, forms the Swarm, runs
// the drills.
#include <string>

#include "cli/rehearse/programs.hpp"
#include "cli/rehearse/rehearsal_context.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"

namespace cli::inline rehearse {

/// Reports its progress through `messages`. With `keep`, leaves the Swarm running and waits for the end of the sandbox.
void direct(const planner::drills::RehearsalPlan& plan, const Programs& programs, const std::string& group, bool keep,
            int messages);

/// Boots the engines on machines that have their cables, makes them a Swarm by bootstrap.sh, and imports the images.
void start_swarm(RehearsalContext& context);

/// Joins the machines, starts the Swarm, load balancers and clients, and runs every drill. Reports all of it, and every
/// error, through `messages`. `group`: control groups for the engines.
void direct_network(const planner::drills::NetworkPlan& plan, const Programs& programs, const std::string& group,
                    int messages);

}  // namespace cli::inline rehearse
