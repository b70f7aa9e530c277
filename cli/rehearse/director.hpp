#pragma once
// Runs a whole rehearsal, of the Swarm or of the network, inside the sandbox: boots the engines, forms the Swarm, runs
// the drills.
#include <string>
#include <vector>

#include "cli/rehearse/disk.hpp"
#include "cli/rehearse/programs.hpp"
#include "cli/rehearse/rehearsal_context.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"

namespace cli::inline rehearse {

/// Reports its progress through `messages`. With `keep`, leaves the Swarm running and waits for the end of the sandbox.
void direct(const planner::drills::RehearsalPlan& plan, const Programs& programs, const std::string& group, bool keep,
            int messages);

/// What a rehearsal of the user's own application has besides its plan.
struct ApplicationFiles {
  const Disk& disk;
  std::vector<std::string> archives;  // of docker save
};

/// As `direct`, for a plan with an application.
void direct_application(const planner::drills::RehearsalPlan& plan, const Programs& programs, const std::string& group,
                        const ApplicationFiles& files, bool keep, int messages);

/// Gives every machine its folder and its cable. With an application, the clients get a machine too.
void set_up_machines(RehearsalContext& context);

/// Boots the engines on machines that have their cables, makes them a Swarm by bootstrap.sh, and imports the images.
void start_swarm(RehearsalContext& context);

/// Joins the machines, starts the Swarm, load balancers and clients, and runs every drill. Reports all of it, and every
/// error, through `messages`. `group`: control groups for the engines.
void direct_network(const planner::drills::NetworkPlan& plan, const Programs& programs, const std::string& group,
                    int messages);

}  // namespace cli::inline rehearse
