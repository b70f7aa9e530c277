#pragma once
// Distance between the zones of a rehearsal: each has a port of a switch that keeps frames for half of the round trip.
#include "cli/rehearse/packet_switch.hpp"
#include "cli/rehearse/programs.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace cli::inline rehearse {

/// Joins the bridges of the zones, until the sandbox ends. Throws Error.
PacketSwitch join_zones(const Programs& programs, const planner::drills::RehearsalPlan& plan);

/// What happens to frames between two zones outside of drills.
Passage usual_passage(const planner::drills::RehearsalPlan& plan, std::size_t from, std::size_t to);

}  // namespace cli::inline rehearse
