#pragma once
// What every step of a rehearsal needs: the plan, the engines, the programs, and where to report progress.
#include <string>
#include <vector>

#include "cli/rehearse/docker.hpp"
#include "cli/rehearse/engine.hpp"
#include "cli/rehearse/messages.hpp"
#include "cli/rehearse/packet_switch.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace cli::inline rehearse {

constexpr double kAnswerOfManager = 120;  // seconds until managers with a quorum must have answered

struct RehearsalContext {
  const planner::drills::RehearsalPlan& plan;
  const Programs& programs;
  std::string group;  // control groups
  const Speaker& speaker;
  Engines engines;                                 // as plan.engines
  std::string unlock_key = {};                     // of an autolocked Swarm
  std::optional<PacketSwitch> between_zones = {};  // with distance or poor links

  Engine& at(planner::drills::EngineIndex index) { return engines[index]; }
};

/// The engines of the plan, before they boot.
Engines engines_off(const planner::drills::RehearsalPlan& plan);

std::vector<planner::drills::EngineIndex> all_on(const RehearsalContext& context);

/// Managers whose engines are on.
std::vector<planner::drills::EngineIndex> managers_on(const RehearsalContext& context);

/// There must be one.
const Engine& first_manager(const RehearsalContext& context);

std::optional<planner::drills::EngineIndex> leader_among(const RehearsalContext& context,
                                                         const std::vector<NodeLine>& nodes);

/// Runs a command on any manager that accepts it: one that has just returned may refuse for a while. Returns false
/// after `limit` seconds; `words` then holds the last refusal.
bool through_a_manager(RehearsalContext& context, const std::vector<std::string>& arguments, double limit,
                       std::string& words);

/// Starts the engines again that have exited by themselves, as systemd does, and says so. Throws Error with the log of
/// one that keeps exiting.
void restart_exited(RehearsalContext& context);

/// The nodes that are not Ready and the managers that do not count, or else the managers that do not answer. Returns
/// all nodes if no manager answers. Each manager is asked, because one that returns can cause another election, during
/// which the former leader may still list the nodes.
std::vector<std::string> missing_nodes(RehearsalContext& context);

/// Waits until all engines answer. Throws Error with the log of one that does not.
void wait_for_engines(RehearsalContext& context);

/// Waits until every manager is present and every node is Ready. Returns false after `limit` seconds.
bool wait_until_whole(RehearsalContext& context, double limit);

}  // namespace cli::inline rehearse
