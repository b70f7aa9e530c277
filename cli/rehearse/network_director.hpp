#pragma once
// What happens inside the sandbox of a rehearsal of the network.
#include <string>

#include "cli/rehearse/programs.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"

namespace cli::inline rehearse {

/// Joins the machines, starts the Swarm, load balancers and clients, and runs every drill. Reports all of it, and every
/// error, through `messages`. `group`: control groups for the engines.
void direct_network(const planner::drills::NetworkPlan& plan, const Programs& programs, const std::string& group,
                    int messages);

}  // namespace cli::inline rehearse
