#pragma once
// Chooses the drills of a rehearsal, so that each required service loses a task. `plan` lists the nodes of the test
// Swarm (engines), the user's services and the drills. Engines and services are identified by their indices in these
// lists.
#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "planner/commands/drills/rehearsal.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::drills {

/// Returns the services whose tasks have become concentrated: some drill of the plan would kill several of their tasks
/// `now`, and more than it would have `at_first`. That happens because Swarm moves no task back to a node that returns.
std::vector<std::size_t> bunched_services(const RehearsalPlan& plan, const live::Swarm& at_first,
                                          const live::Swarm& now);

/// Returns the sorted engines that lose their tasks in a drill, because they stop, are drained, or are cut off from the
/// managers.
std::vector<EngineIndex> engines_lost(const RehearsalPlan& plan, const Drill& drill);

/// Returns the sorted engines that keep their tasks in a drill, which are all those that engines_lost() omits.
std::vector<EngineIndex> engines_left(const Drill& drill);

/// Returns the index in `plan.drills` of the drill that kills a task of the most services in `unhit`, which have not
/// lost one yet. A drill that keeps the managers' quorum is always preferred. Returns nullopt if no drill hits any of
/// these services.
std::optional<std::size_t> next_drill(const RehearsalPlan& plan, const live::Swarm& swarm,
                                      const std::set<std::size_t>& unhit);

}  // namespace planner::drills
